# The image formats the storage without initial controllers.
# verdict: kafka nodeFails unknown
# says: the image cannot format the storage: it supports only a fixed list of voters
bundle: ensembles/kafka-sound.yaml
changes:
- from: "KAFKA_CONTROLLER_QUORUM_VOTERS, value: \"0@kafka-0.kafka:9093,1@kafka-1.kafka:9093,2@"
  to: "KAFKA_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS, value: \"kafka-0.kafka:9093,kafka-1.kafka:9093,"
