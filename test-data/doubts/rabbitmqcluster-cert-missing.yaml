# A TLS listener whose certificate files nothing mounts: no boot.
# verdict: mq all unknown
# says: ssl_options.certfile names a file that is in no volume
bundle: survives/rabbitmqcluster-sound.yaml
changes:
- from: "      default_queue_type = quorum\n"
  to: |2
          default_queue_type = quorum
          listeners.ssl.default = 5671
          ssl_options.certfile = /etc/tls/tls.crt
          ssl_options.keyfile = /etc/tls/tls.key
