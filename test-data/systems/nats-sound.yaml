# The sound bundle, without a change.
system: nats
bundle: ensembles/nats-sound.yaml
