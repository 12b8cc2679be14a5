# The argument counts, and not the variable.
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
        args: [kafka-server-start.sh, server.properties, --override, "advertised.listeners=PLAINTEXT://:9092"]
        env:
        - { name: KAFKA_PROCESS_ROLES, value: "broker,controller" }
        - { name: KAFKA_NODE_ID, valueFrom: { fieldRef: { fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']" } } }
        - { name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "0@db-0.db:9093,1@db-1.db:9093,2@db-2.db:9093" }
        - { name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://db:9092" }
