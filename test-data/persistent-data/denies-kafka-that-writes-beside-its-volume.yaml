# With variables, the image has no other configuration, so Kafka writes to /tmp/kafka-logs.
expect: deny
findings:
- error cannot-rejoin /spec/template/spec/containers/0/volumeMounts
says:
- set KAFKA_LOG_DIRS to a directory inside a volume
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: kafka, namespace: a }
spec:
  replicas: 3
  selector: { matchLabels: { app: kafka } }
  template:
    metadata: { labels: { app: kafka } }
    spec:
      containers:
      - name: kafka
        image: "apache/kafka:3.8.0"
        env: [{ name: KAFKA_PROCESS_ROLES, value: "broker,controller" }]
        volumeMounts: [{ name: data, mountPath: /var/lib/kafka/data }]
  volumeClaimTemplates:
  - metadata: { name: data }
    spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 8Gi } } }
