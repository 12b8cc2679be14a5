# The server has no such key.
# verdict: nats nodeFails,drain,update unknown
# says: the server exits: its keys have underscores between their words
bundle: ensembles/nats-sound.yaml
changes:
- from: "    http: 8222\n"
  to: "    http: 8222\n    max-payload: 2MB\n"
