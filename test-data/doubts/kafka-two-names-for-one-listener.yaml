# Two settings choose the listener for brokers, and the server takes only one.
# verdict: kafka nodeFails unknown
# says: the server refuses inter.broker.listener.name beside it
bundle: ensembles/kafka-sound.yaml
changes:
- from: "- { name: KAFKA_HEAP_OPTS"
  to: "- { name: KAFKA_SECURITY_INTER_BROKER_PROTOCOL, value: \"PLAINTEXT\" }\n        - { name: KAFKA_HEAP_OPTS"
