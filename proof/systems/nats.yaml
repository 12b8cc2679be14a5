image: nats
programs: [nats-server]
version: /real/nats-server --version
patience: 25
entrypoint: [nats-server]
files:
  # The port for monitoring follows --addr.
  /image/nats-server: |
    #!/bin/sh
    exec /real/nats-server "$@" --addr "$ADDRESS" --cluster "nats://$ADDRESS:6222"
