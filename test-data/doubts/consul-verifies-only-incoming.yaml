# The servers refuse the plain connections of each other.
# verdict: consul nodeFails unknown
# says: the servers may demand TLS, but call each other without it
bundle: survives/consul-sound.yaml
changes:
- from: "    server = true\n"
  to: "    server = true\n    verify_incoming = true\n    ca_file = \"/etc/consul/ca.crt\"\n    cert_file = \"/etc/consul/tls.crt\"\n    key_file = \"/etc/consul/tls.key\"\n"
