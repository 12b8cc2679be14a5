# The data directory is not the volume.
system: redis
bundle: ensembles/redis-sound.yaml
setting: redis/kept/data
changes:
- from: "dir /data\n"
  to: "dir /tmp\n"
