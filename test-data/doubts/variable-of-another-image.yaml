# This image does not know the prefix of another one.
# verdict: kafka nodeFails unknown
# says: KAFKA_CFG_DEFAULT_REPLICATION_FACTOR is set
bundle: ensembles/kafka-sound.yaml
changes:
- from: "KAFKA_DEFAULT_REPL"
  to: "KAFKA_CFG_DEFAULT_REPL"
