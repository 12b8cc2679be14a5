# The controllers listen only on loopback.
# verdict: kafka nodeFails,podReplaced,drain,update unknown
# says: KAFKA_LISTENERS has only a loopback address, which no other pod reaches
bundle: ensembles/kafka-sound.yaml
changes:
- from: "CONTROLLER://:9093\""
  to: "CONTROLLER://localhost:9093\""
