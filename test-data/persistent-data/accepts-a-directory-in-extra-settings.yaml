# The variable moves the data into the volume.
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
        image: "zookeeper:3.9"
        env: [{ name: ZOO_CFG_EXTRA, value: "dataDir=/var/lib/zookeeper dataLogDir=/var/lib/zookeeper" }]
        volumeMounts: [{ name: data, mountPath: /var/lib/zookeeper }]
  volumeClaimTemplates:
  - metadata: { name: data }
    spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
