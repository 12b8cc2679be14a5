# Before Strimzi 0.49, any template of a node pool replaces the whole one of its Kafka, with the anti-affinity.
# verdict: nodes nodeFails unknown
# says: before Strimzi 0.49
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata:
  name: events
  annotations: {strimzi.io/kraft: enabled, strimzi.io/node-pools: enabled}
spec:
  kafka:
    listeners: [{name: plain, port: 9092, type: internal, tls: false}]
    template:
      pod:
        affinity:
          podAntiAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              - labelSelector: {matchLabels: {strimzi.io/name: events-kafka}}
                topologyKey: kubernetes.io/hostname
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata:
  name: nodes
  labels: {strimzi.io/cluster: events}
spec:
  replicas: 3
  roles: [controller, broker]
  storage: {type: persistent-claim, size: 10Gi}
  template:
    perPodService: {metadata: {labels: {team: data}}}
