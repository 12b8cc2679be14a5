# The server exits.
# verdict: nats nodeFails,drain,update unknown
# says: the server needs tls or no_tls in that block
bundle: ensembles/nats-sound.yaml
changes:
- from: "    http: 8222\n"
  to: "    http: 8222\n    websocket { port: 8080 }\n"
