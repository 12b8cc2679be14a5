# Replicas and Sentinels cannot reach a server.
# verdict: redis nodeFails,podReplaced,drain,update unknown
# says: bind has only a loopback address, which no other pod reaches
bundle: ensembles/redis-sound.yaml
changes:
- from: "    dir /data\n"
  to: |2
        dir /data
        bind 127.0.0.1
