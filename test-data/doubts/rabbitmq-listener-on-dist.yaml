# The AMQP listener takes the distribution port 25672.
# verdict: rabbitmq all unknown
# says: listeners.tcp.default has port 25672, which the server also uses
bundle: ensembles/rabbitmq-sound.yaml
changes:
- from: "  10-cluster.conf: |\n"
  to: |2
      10-cluster.conf: |
        listeners.tcp.default = 25672
