# Without a port, the server ignores its routes.
# verdict: nats nodeFails,drain,update unknown
# says: the server also needs a port for them, and Quorate sees no usual one
bundle: ensembles/nats-sound.yaml
changes:
- from: "      port: 6222\n"
  to: ""
