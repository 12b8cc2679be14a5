# The listener has a certificate, but no key.
# verdict: vault nodeFails unknown
# says: the listener needs both a certificate and its key
bundle: ensembles/vault-sound.yaml
changes:
- from: "tls_disable = 1"
  to: "tls_cert_file = \"/vault/config/tls.crt\""
- from: "http://vault-0"
  to: "https://vault-0"
- from: "http://vault-1"
  to: "https://vault-1"
- from: "http://vault-2"
  to: "https://vault-2"
- from: "http://$(POD"
  to: "https://$(POD"
- from: "port: api }"
  to: "port: api, scheme: HTTPS }"
