# The probe restarts all followers.
# verdict: zookeeper nodeFails,podReplaced,drain,update fails
# says: container "zookeeper" has a livenessProbe that succeeds only on the primary
bundle: ensembles/zookeeper-sound.yaml
changes:
- from: "livenessProbe:\n          exec: { command: [sh, -c, \"echo ruok | nc -w 2 127.0.0.1 2181 | grep imok\"] }"
  to: "livenessProbe:\n          exec: { command: [sh, -c, \"zkServer.sh status | grep leader\"] }"
