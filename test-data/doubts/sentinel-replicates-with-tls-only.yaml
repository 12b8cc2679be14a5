# The members speak TLS to a plain port.
# verdict: redis podReplaced unknown
# says: on a port that has none
bundle: ensembles/redis-sound.yaml
changes:
- from: "    sentinel failover-timeout main 10000\n"
  to: "    sentinel failover-timeout main 10000\n    tls-replication yes\n    tls-cert-file /config/redis.conf\n    tls-key-file /config/redis.conf\n    tls-ca-cert-file /config/redis.conf\n"
