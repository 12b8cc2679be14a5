# The startup probe uses a unix socket that is not configured.
# verdict: redis all unknown
# says: the startupProbe runs `redis-cli -s /tmp/redis.sock ping`, so it needs a Unix socket that the server does not open
bundle: ensembles/redis-sound.yaml
changes:
- from: "      - name: redis\n"
  to: |2
          - name: redis
            startupProbe: {exec: {command: [redis-cli, -s, /tmp/redis.sock, ping]}}
