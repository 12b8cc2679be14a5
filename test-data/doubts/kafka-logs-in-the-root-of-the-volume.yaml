# Kafka refuses a folder that is no partition.
# verdict: kafka nodeFails,podReplaced,drain,update unknown
# says: KAFKA_LOG_DIRS is /var/lib/kafka/data
bundle: ensembles/kafka-sound.yaml
changes:
- from: "/var/lib/kafka/data/logs"
  to: "/var/lib/kafka/data"
