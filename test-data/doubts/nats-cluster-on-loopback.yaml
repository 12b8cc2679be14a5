# The servers listen for each other only on loopback.
# verdict: nats nodeFails,podReplaced,drain,update unknown
# says: cluster.listen has only a loopback address, which no other pod reaches
bundle: ensembles/nats-sound.yaml
changes:
- from: "      port: 6222\n      routes"
  to: "      listen: 127.0.0.1:6222\n      routes"
