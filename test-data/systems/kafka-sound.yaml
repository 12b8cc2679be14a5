# The sound bundle, without a change.
system: kafka
bundle: ensembles/kafka-sound.yaml
