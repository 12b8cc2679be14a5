# This image does not read the variable of Bitnami.
expect: deny
findings:
- error cannot-rejoin /spec/template/spec/containers/0/volumeMounts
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
        image: "apache/kafka:4.1.0"
        volumeMounts: [{ name: data, mountPath: /bitnami/kafka }]
        env:
        - { name: KAFKA_PROCESS_ROLES, value: "broker,controller" }
        - { name: KAFKA_CFG_LOG_DIRS, value: "/bitnami/kafka/logs" }
  volumeClaimTemplates:
  - metadata: { name: data }
    spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
