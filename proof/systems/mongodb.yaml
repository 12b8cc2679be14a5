image: mongo
programs: [mongod]
version: /real/mongod --version | head -1
patience: 30
entrypoint: [mongod]
files:
  /image/mongod: |
    #!/bin/bash
    mkdir -p /data/db
    set -- "${@//127.0.0.1/${ADDRESS/127.1/127.2}}"
    exec /real/mongod "${@/--bind_ip_all/--bind_ip=$ADDRESS}" --wiredTigerCacheSizeGB=0.25 --oplogSize=10
