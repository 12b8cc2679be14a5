# The port for clients speaks no HTTP.
# verdict: zookeeper nodeFails,podReplaced,drain,update unknown
# says: the livenessProbe of container "zookeeper" speaks a protocol that the server may not answer on this port
bundle: ensembles/zookeeper-sound.yaml
changes:
- from: "livenessProbe:\n          exec: { command: [sh, -c, \"echo ruok | nc -w 2 127.0.0.1 2181 | grep imok\"] }"
  to: "livenessProbe:\n          httpGet: { path: /, port: client }"
