# Version 4 has no mode for ZooKeeper.
# verdict: kafka nodeFails unknown
# says: the version does not fit: Kafka 4 cannot use ZooKeeper
bundle: ensembles/kafka-sound.yaml
changes:
- from: "KAFKA_PROCESS_ROLES, value: \"broker,controller\""
  to: "KAFKA_ZOOKEEPER_CONNECT, value: \"zookeeper:2181\""
