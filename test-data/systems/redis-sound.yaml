# The sound bundle, without a change.
system: redis
bundle: ensembles/redis-sound.yaml
