# The master refuses writes unless both replicas follow it.
system: redis
bundle: ensembles/redis-sound.yaml
setting: redis/copies/a write
changes:
- from: "min-replicas-to-write 1"
  to: "min-replicas-to-write 2"
