# No Service has this name, so it may be a namespace or a domain.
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
        image: "apache/kafka:4.1.0"
        env:
        - { name: KAFKA_PROCESS_ROLES, value: "broker,controller" }
        - { name: KAFKA_NODE_ID, valueFrom: { fieldRef: { fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']" } } }
        - { name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "0@db-0.peers:9093,1@db-1.peers:9093,2@db-2.peers:9093" }
