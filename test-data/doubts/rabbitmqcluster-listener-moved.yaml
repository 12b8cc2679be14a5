# AMQP is moved to 5673, while the operator's Service and readiness probe stay at 5672; no client connects.
# verdict: mq all unknown
# says: listeners.tcp.default moves a port that the Services and probes of the operator may use
bundle: survives/rabbitmqcluster-sound.yaml
changes:
- from: "      default_queue_type = quorum\n"
  to: |2
          default_queue_type = quorum
          listeners.tcp.default = 5673
