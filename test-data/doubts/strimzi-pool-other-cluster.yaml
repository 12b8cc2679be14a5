# The brokers' pool is labelled for another cluster.
# verdict: controllers all unknown
# says: no node pool of the Kafka in the input has brokers
bundle: survives/strimzi-sound.yaml
changes:
- from: |2
      name: brokers
      labels: { strimzi.io/cluster: events }
  to: |2
      name: brokers
      labels: { strimzi.io/cluster: my-cluster }
