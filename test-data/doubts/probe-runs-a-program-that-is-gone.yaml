# The image has only mongosh.
# verdict: mongodb nodeFails,podReplaced,drain,update unknown
# says: the livenessProbe runs `mongo --quiet --eval db.adminCommand('pi`
bundle: ensembles/mongodb-sound.yaml
changes:
- from: "livenessProbe:\n          exec: { command: [mongosh"
  to: "livenessProbe:\n          exec: { command: [mongo"
