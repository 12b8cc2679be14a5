# The probe restarts all secondaries.
# verdict: mongodb nodeFails,podReplaced,drain,update unknown
# says: the livenessProbe of container "mongodb" seems to pass only on the leader
bundle: ensembles/mongodb-sound.yaml
changes:
- from: "livenessProbe:\n          exec: { command: [mongosh, --quiet, --eval, \"db.adminCommand('ping')\"] }"
  to: "livenessProbe:\n          exec: { command: [mongosh, --quiet, --eval, \"quit(db.hello().isWritablePrimary ? 0 : 1)\"] }"
