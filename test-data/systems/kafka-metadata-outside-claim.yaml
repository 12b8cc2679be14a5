# The metadata log is beside the volume.
system: kafka
bundle: ensembles/kafka-sound.yaml
setting: kafka-controller/kept/metadata log
changes:
- from: "        env:\n"
  to: "        env:\n        - { name: KAFKA_METADATA_LOG_DIR, value: \"/var/lib/kafka/metadata\" }\n"
