# A secondary passes the probe, too.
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
        image: "mongo:8.0"
        args: [--replSet, rs]
        readinessProbe: { tcpSocket: { port: 27017 } }
        livenessProbe: { exec: { command: [sh, -c, 'mongosh --eval "db.hello().secondary || db.hello().isWritablePrimary" | grep true'] } }
