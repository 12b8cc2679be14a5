# A Strimzi Kafka (0.47) with three controllers and three brokers in three zones. The operator makes the budget.
# verdict: brokers all survives
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata:
  name: events
  annotations:
    strimzi.io/node-pools: enabled
    strimzi.io/kraft: enabled
spec:
  kafka:
    version: 4.0.0
    listeners:
    - { name: plain, port: 9092, type: internal, tls: false }
    rack: { topologyKey: topology.kubernetes.io/zone }
    config:
      default.replication.factor: 3
      min.insync.replicas: 2
      offsets.topic.replication.factor: 3
      transaction.state.log.replication.factor: 3
      transaction.state.log.min.isr: 2
  entityOperator:
    topicOperator: {}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata:
  name: controllers
  labels: { strimzi.io/cluster: events }
spec:
  roles: [controller]
  replicas: 3
  storage:
    type: jbod
    volumes:
    - { id: 0, type: persistent-claim, size: 10Gi, deleteClaim: false }
  resources:
    requests: { cpu: 500m, memory: 2Gi }
    limits: { memory: 2Gi }
  template:
    pod:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels: { strimzi.io/cluster: events, strimzi.io/pool-name: controllers }
      topologySpreadConstraints:
      - topologyKey: topology.kubernetes.io/zone
        maxSkew: 1
        minDomains: 3
        whenUnsatisfiable: DoNotSchedule
        labelSelector:
          matchLabels: { strimzi.io/cluster: events, strimzi.io/pool-name: controllers }
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata:
  name: brokers
  labels: { strimzi.io/cluster: events }
spec:
  roles: [broker]
  replicas: 3
  storage:
    type: jbod
    volumes:
    - { id: 0, type: persistent-claim, size: 100Gi, deleteClaim: false }
  resources:
    requests: { cpu: 500m, memory: 4Gi }
    limits: { memory: 4Gi }
  template:
    pod:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels: { strimzi.io/cluster: events, strimzi.io/pool-name: brokers }
      topologySpreadConstraints:
      - topologyKey: topology.kubernetes.io/zone
        maxSkew: 1
        minDomains: 3
        whenUnsatisfiable: DoNotSchedule
        labelSelector:
          matchLabels: { strimzi.io/cluster: events, strimzi.io/pool-name: brokers }
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata:
  name: orders
  labels: { strimzi.io/cluster: events }
spec:
  partitions: 6
  replicas: 3
  config:
    retention.ms: 604800000
