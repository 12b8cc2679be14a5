# A write needs all three replicas.
system: kafka
bundle: ensembles/kafka-sound.yaml
setting: kafka-controller/copies/a write to a new topic
changes:
- from: "INSYNC_REPLICAS, value: \"2\""
  to: "INSYNC_REPLICAS, value: \"3\""
