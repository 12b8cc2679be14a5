# The script sets only the number, so the list counts.
expect: deny
findings:
- error incomplete-list /spec/template/spec/containers/0/env/2/value
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db }
spec:
  serviceName: db
  podManagementPolicy: Parallel
  replicas: 5
  selector: { matchLabels: { app: db } }
  template:
    metadata: { labels: { app: db } }
    spec:
      containers:
      - name: db
        image: "apache/kafka:4.1.0"
        command: [sh, -c, 'export KAFKA_NODE_ID=${HOSTNAME##*-}; exec /etc/kafka/docker/run']
        env:
        - { name: KAFKA_PROCESS_ROLES, value: "broker,controller" }
        - { name: KAFKA_NODE_ID, valueFrom: { fieldRef: { fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']" } } }
        - { name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "0@db-0.db:9093,1@db-1.db:9093,2@db-2.db:9093" }
