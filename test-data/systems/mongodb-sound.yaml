# The sound bundle, without a change.
system: mongodb
bundle: ensembles/mongodb-sound.yaml
