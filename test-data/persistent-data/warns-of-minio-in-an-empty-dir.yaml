# A full restart deletes all objects.
expect: accept
findings:
- warning data-in-empty-dir /spec/template/spec/volumes/0/emptyDir
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db }
spec:
  serviceName: db
  podManagementPolicy: Parallel
  replicas: 4
  selector: { matchLabels: { app: db } }
  template:
    metadata: { labels: { app: db } }
    spec:
      containers:
      - name: db
        image: "minio/minio"
        args: [server, "http://db-{0...3}.db/data"]
        volumeMounts: [{ name: data, mountPath: /data }]
      volumes: [{ name: data, emptyDir: {} }]
