# For this image, KAFKA_LOG_DIR has only log files.
expect: accept
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db }
spec:
  serviceName: db
  podManagementPolicy: Parallel
  replicas: 3
  selector: { matchLabels: { app: db } }
  template:
    metadata: { labels: { app: db } }
    spec:
      containers:
      - name: db
        image: "bitnami/kafka:3.5"
        volumeMounts: [{ name: data, mountPath: /bitnami/kafka }]
        env:
        - { name: KAFKA_CFG_PROCESS_ROLES, value: "broker,controller" }
        - { name: KAFKA_LOG_DIR, value: "/opt/bitnami/kafka/logs" }
  volumeClaimTemplates:
  - metadata: { name: data }
    spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
