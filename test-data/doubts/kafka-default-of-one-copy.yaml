# By default, a topic has one replica.
# verdict: kafka nodeFails unknown
# says: KAFKA_MIN_INSYNC_REPLICAS is 2
bundle: ensembles/kafka-sound.yaml
changes:
- from: "        - { name: KAFKA_DEFAULT_REPLICATION_FACTOR, value: \"3\" }\n"
  to: ""
