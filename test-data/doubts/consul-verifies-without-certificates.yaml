# TLS is required, but there is no CA.
# verdict: consul nodeFails unknown
# says: the servers need a CA, a certificate and its key
bundle: survives/consul-sound.yaml
changes:
- from: "    server = true\n"
  to: "    server = true\n    verify_outgoing = true\n"
