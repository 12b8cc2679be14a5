# The clients log in to an account that has no streams.
# verdict: nats nodeFails,drain,update unknown
# says: clients may have no JetStream: each account must turn it on
bundle: ensembles/nats-sound.yaml
changes:
- from: "    http: 8222\n"
  to: "    http: 8222\n    accounts { APP { users: [{ user: app, password: example }] } }\n"
