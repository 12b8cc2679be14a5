image: redis
programs: [redis-server, redis-cli]
version: /real/redis-server --version | cut -d' ' -f1-3
patience: 25
files:
  # The official image works in /data, and is built without the protected mode.
  /image/redis-server: |
    #!/bin/sh
    mkdir -p /data && cd /data
    exec /real/redis-server "$@" --protected-mode no --bind "$ADDRESS" --bind-source-addr "$ADDRESS"
  /image/redis-sentinel: |
    #!/bin/sh
    exec redis-server "$@" --sentinel
  /image/redis-cli: |
    #!/bin/sh
    exec /real/redis-cli -h "$ADDRESS" "$@"
