# The pools have the pod template and the heap of their Kafka. A template in a pool would replace it, so the fix is in the Kafka.
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: { name: events }
spec:
  kafka:
    jvmOptions: { -Xmx: 2g }
    template:
      pod:
        tolerations: [{ key: kafka, operator: Exists }]
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata: { name: controllers, labels: { strimzi.io/cluster: events } }
spec:
  replicas: 3
  roles: [controller]
  resources: { limits: { memory: 2Gi } }
  storage: { type: persistent-claim, size: 10Gi }
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata: { name: brokers, labels: { strimzi.io/cluster: events } }
spec:
  replicas: 3
  roles: [broker]
  storage: { type: persistent-claim, size: 100Gi }
