# The ConfigMap is not known, and may name the nodes.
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
        image: "rabbitmq:4.1"
        volumeMounts: [{ name: config, mountPath: /etc/rabbitmq }]
      volumes: [{ name: config, configMap: { name: config } }]
