# The server listens on another port than its routes name.
# verdict: nats nodeFails,podReplaced,drain,update unknown
# says: the setting cluster.port opens port 6223, but the container declares others, such as 4222
bundle: ensembles/nats-sound.yaml
changes:
- from: "port: 6222\n      routes"
  to: "port: 6223\n      routes"
