# This image has Kafka 2.8.
# verdict: kafka nodeFails unknown
# says: the image is too old: its KRaft is missing or not ready for production
bundle: ensembles/kafka-sound.yaml
changes:
- from: "apache/kafka:4.1.0"
  to: "confluentinc/cp-kafka:6.2.0"
