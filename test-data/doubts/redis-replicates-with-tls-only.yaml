# The members speak TLS to a plain port.
# verdict: redis podReplaced unknown
# says: on a port that has none
bundle: ensembles/redis-sound.yaml
changes:
- from: "    appendonly yes\n"
  to: "    appendonly yes\n    tls-replication yes\n    tls-cert-file /config/redis.conf\n    tls-key-file /config/redis.conf\n    tls-ca-cert-file /config/redis.conf\n"
