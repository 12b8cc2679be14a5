# A native sidecar's startup probe waits for mongod, which starts only after it.
# verdict: mongodb all unknown
# says: sidecar "agent" waits for port 27017, but the server starts only after it
bundle: ensembles/mongodb-sound.yaml
changes:
- from: "      securityContext: { runAsNonRoot: true, runAsUser: 999, fsGroup: 999 }\n"
  to: |2
          securityContext: { runAsNonRoot: true, runAsUser: 999, fsGroup: 999 }
          initContainers: [{ name: agent, image: "busybox:1.37", restartPolicy: Always, command: [sleep, infinity], startupProbe: { tcpSocket: { port: 27017 } } }]
