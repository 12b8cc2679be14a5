# The server writes neither snapshots nor a log.
system: redis
bundle: ensembles/redis-sound.yaml
setting: redis/doubt/the server writes no data to its volume
changes:
- from: "appendonly yes"
  to: "save \"\""
