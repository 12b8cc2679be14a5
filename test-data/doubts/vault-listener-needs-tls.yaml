# The listener has TLS, and its peers and probes do not.
# verdict: vault nodeFails,podReplaced,drain,update unknown
# says: tls_cert_file is set
bundle: ensembles/vault-sound.yaml
changes:
- from: "tls_disable = 1"
  to: "tls_cert_file = \"/tls/tls.crt\""
