# The old name of the number has the same value in all pods.
# verdict: kafka nodeFails unknown
# says: the server does not start if node.id has another value
bundle: ensembles/kafka-sound.yaml
changes:
- from: "- { name: KAFKA_HEAP_OPTS"
  to: "- { name: KAFKA_BROKER_ID, value: \"1\" }\n        - { name: KAFKA_HEAP_OPTS"
