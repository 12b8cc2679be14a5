# The offsets of consumers have two replicas, and a commit needs both.
system: kafka
bundle: ensembles/kafka-sound.yaml
setting: kafka-controller/copies/a commit of a consumer
changes:
- from: "        env:\n"
  to: "        env:\n        - { name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: \"2\" }\n"
