# The image of Confluent has no default for the ID of the cluster.
# verdict: kafka nodeFails unknown
# says: this image also needs CLUSTER_ID, and on a broker KAFKA_ADVERTISED_LISTENERS
bundle: ensembles/kafka-sound.yaml
changes:
- from: "apache/kafka:4.1.0"
  to: "confluentinc/cp-kafka:7.9.0"
- from: "        - { name: CLUSTER_ID, value: Z2hvc3RzLWFyZS1mdW4tMQ }\n"
  to: ""
