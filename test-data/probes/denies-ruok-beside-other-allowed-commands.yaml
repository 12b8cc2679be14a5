# The list allows other commands, but not this one.
expect: deny
findings:
- error refused-command /spec/template/spec/containers/0/livenessProbe/exec/command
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
        image: "zookeeper:3.9"
        readinessProbe: { tcpSocket: { port: 2181 } }
        livenessProbe: { exec: { command: [sh, -c, 'echo ruok | nc localhost 2181 | grep imok'] } }
        env:
        - { name: ZOO_4LW_COMMANDS_WHITELIST, value: "srvr,mntr" }
