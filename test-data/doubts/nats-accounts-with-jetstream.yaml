# One account has the streams, and the other is that of the system.
# verdict: nats nodeFails,drain,update survives
bundle: ensembles/nats-sound.yaml
changes:
- from: "    http: 8222\n"
  to: "    http: 8222\n    accounts {\n      SYS { users: [{ user: admin, password: example }] }\n      APP {\n        jetstream: enabled\n        users: [{ user: app, password: example }]\n      }\n    }\n    system_account: SYS\n"
