# The logs are beside the volume.
system: kafka
bundle: ensembles/kafka-sound.yaml
setting: kafka-controller/kept/data
changes:
- from: "value: /var/lib/kafka/data/logs"
  to: "value: /var/lib/kafka/logs"
