# The leader alone can acknowledge a write.
# verdict: kafka nodeFails unknown
# says: KAFKA_MIN_INSYNC_REPLICAS is 1
bundle: ensembles/kafka-sound.yaml
changes:
- from: "KAFKA_MIN_INSYNC_REPLICAS, value: \"2\""
  to: "KAFKA_MIN_INSYNC_REPLICAS, value: \"1\""
