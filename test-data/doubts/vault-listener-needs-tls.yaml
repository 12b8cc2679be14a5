# The listener has TLS, and its peers and probes do not.
# verdict: vault nodeFails,podReplaced,drain,update unknown
# says: listener.tls_cert_file names a file that is in no volume
bundle: ensembles/vault-sound.yaml
changes:
- from: "tls_disable = 1"
  to: "tls_cert_file = \"/tls/tls.crt\""
