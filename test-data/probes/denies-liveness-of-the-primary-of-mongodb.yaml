# The probe restarts all secondaries.
expect: deny
findings:
- error liveness-asks-primary /spec/template/spec/containers/0/livenessProbe/exec/command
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
        livenessProbe: { exec: { command: [sh, -c, 'mongosh --eval "db.hello().isWritablePrimary" | grep true'] } }
