# A transaction needs all three replicas of its log.
system: kafka
bundle: ensembles/kafka-sound.yaml
setting: kafka-controller/copies/a transaction
changes:
- from: "        env:\n"
  to: "        env:\n        - { name: KAFKA_TRANSACTION_STATE_LOG_MIN_ISR, value: \"3\" }\n"
