# Only a member that joins opens this port.
# verdict: galera nodeFails unknown
# says: open only during a state transfer
bundle: ensembles/galera-sound.yaml
changes:
- from: "        readinessProbe:\n"
  to: "        livenessProbe: { tcpSocket: { port: transfer }, initialDelaySeconds: 120 }\n        readinessProbe:\n"
