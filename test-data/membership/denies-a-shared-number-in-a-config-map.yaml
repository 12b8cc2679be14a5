# All members have their variables from one ConfigMap.
expect: deny
findings:
- error shared-identity ConfigMap/config /data/KAFKA_NODE_ID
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
        envFrom: [{ configMapRef: { name: config } }]
---
apiVersion: v1
kind: ConfigMap
metadata: { name: config }
data: { KAFKA_PROCESS_ROLES: controller, KAFKA_NODE_ID: "1" }
