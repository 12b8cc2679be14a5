# The block has no certificate.
# verdict: nats nodeFails,drain,update unknown
# says: the server needs both a certificate and its key
bundle: ensembles/nats-sound.yaml
changes:
- from: "    http: 8222\n"
  to: "    http: 8222\n    tls { timeout: 2 }\n"
