# The script gives the members the numbers of the list.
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
        command: [sh, -c, 'export KAFKA_NODE_ID=$((KAFKA_NODE_ID + 1)); exec /etc/kafka/docker/run']
        env:
        - { name: KAFKA_PROCESS_ROLES, value: "broker,controller" }
        - { name: KAFKA_NODE_ID, valueFrom: { fieldRef: { fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']" } } }
        - { name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "1@db-0.db:9093,2@db-1.db:9093,3@db-2.db:9093" }
