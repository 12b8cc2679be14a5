# The operator applies no change while it is paused, but it still replaces pods.
# verdict: nodes update unknown
# verdict: nodes nodeFails,podReplaced survives
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata:
  name: events
  annotations: {strimzi.io/pause-reconciliation: "true"}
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
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata:
  name: nodes
  labels: {strimzi.io/cluster: events}
spec:
  replicas: 3
  roles: [controller, broker]
  storage: {type: persistent-claim, size: 10Gi}
