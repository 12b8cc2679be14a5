# The server listens on another port than its routes name.
# verdict: nats nodeFails,podReplaced,drain,update unknown
# says: cluster.port has port 6223, but the container declares 4222 and not 6223
bundle: ensembles/nats-sound.yaml
changes:
- from: "port: 6222\n      routes"
  to: "port: 6223\n      routes"
