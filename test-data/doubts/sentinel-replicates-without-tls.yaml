# The members speak plain text to a port with TLS.
# verdict: redis podReplaced unknown
# says: do not reach each other without TLS
bundle: ensembles/redis-sound.yaml
changes:
- from: "    port 26379\n"
  to: "    port 0\n    tls-port 26379\n    tls-cert-file /config/redis.conf\n    tls-key-file /config/redis.conf\n    tls-ca-cert-file /config/redis.conf\n"
