# The two exclude each other.
# verdict: nats nodeFails,drain,update unknown
# says: the server may refuse the users beside it
bundle: ensembles/nats-sound.yaml
changes:
- from: "    http: 8222\n"
  to: "    http: 8222\n    authorization { token: example, user: app, password: example }\n"
