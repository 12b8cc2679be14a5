# The server takes only one of them.
# verdict: nats nodeFails,drain,update unknown
# says: the server refuses a second port for monitoring without TLS
bundle: ensembles/nats-sound.yaml
changes:
- from: "    http: 8222\n"
  to: "    http: 8222\n    https_port: 8223\n"
