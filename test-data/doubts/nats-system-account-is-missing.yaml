# No account has this name.
# verdict: nats nodeFails,drain,update unknown
# says: the server exits unless it has an account of that name
bundle: ensembles/nats-sound.yaml
changes:
- from: "    http: 8222\n"
  to: "    http: 8222\n    system_account: SYS\n"
