# Without the script of its image, mongod listens only on loopback.
# verdict: mongodb nodeFails,podReplaced,drain,update unknown
# says: the container runs `mongod --replSet=rs0`
bundle: ensembles/mongodb-sound.yaml
changes:
- from: "args: [--replSet=rs0, --bind_ip_all]"
  to: "command: [mongod, --replSet=rs0]"
