# AMQP listens on loopback only.
# verdict: mq all unknown
# says: listeners.tcp.default has only a loopback address, which no other pod reaches
bundle: survives/rabbitmqcluster-sound.yaml
changes:
- from: "      default_queue_type = quorum\n"
  to: |2
          default_queue_type = quorum
          listeners.tcp.default = 127.0.0.1:5672
