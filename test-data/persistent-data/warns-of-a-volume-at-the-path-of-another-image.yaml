# This image writes to /bitnami/zookeeper.
expect: accept
findings:
- warning data-in-no-volume /spec/template/spec/containers/0/volumeMounts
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
        image: "bitnami/zookeeper:3.9"
        volumeMounts: [{ name: data, mountPath: /var/lib/zookeeper }]
  volumeClaimTemplates:
  - metadata: { name: data }
    spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
