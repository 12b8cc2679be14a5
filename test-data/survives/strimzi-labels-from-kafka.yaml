# A pool without a template takes the whole pod template of its Kafka, labels included.
# verdict: nodes nodeFails survives
# no finding: term-selects-nothing
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata: {name: events, namespace: data}
spec:
  kafka:
    listeners: [{name: plain, port: 9092, type: internal, tls: false}]
    template:
      pod:
        metadata: {labels: {app: events-kafka}}
        affinity:
          podAntiAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              - labelSelector: {matchLabels: {app: events-kafka}}
                topologyKey: kubernetes.io/hostname
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: {name: nodes, namespace: data, labels: {strimzi.io/cluster: events}}
spec:
  replicas: 3
  roles: [controller, broker]
  storage: {type: persistent-claim, size: 100Gi}
