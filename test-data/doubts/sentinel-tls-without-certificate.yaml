# TLS has a port, but no certificate.
# verdict: redis podReplaced unknown
# says: needs a certificate, its key
bundle: ensembles/redis-sound.yaml
changes:
- from: "    sentinel failover-timeout main 10000\n"
  to: "    sentinel failover-timeout main 10000\n    tls-port 26380\n"
