# TLS has a port, but no certificate.
# verdict: redis podReplaced unknown
# says: needs a certificate, its key
bundle: ensembles/redis-sound.yaml
changes:
- from: "    appendonly yes\n"
  to: "    appendonly yes\n    tls-port 6380\n"
