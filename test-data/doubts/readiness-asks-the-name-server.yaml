# This port opens before the node starts.
# verdict: rabbitmq drain,update unknown
# says: the readinessProbe of container "rabbitmq" does not ask the server itself
bundle: ensembles/rabbitmq-sound.yaml
changes:
- from: "tcpSocket: { port: amqp }"
  to: "tcpSocket: { port: epmd }"
