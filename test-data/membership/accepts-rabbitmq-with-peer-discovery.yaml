# The configuration says how the nodes find each other.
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
---
apiVersion: v1
kind: ConfigMap
metadata: { name: config }
data: { rabbitmq.conf: "cluster_formation.peer_discovery_backend = k8s" }
