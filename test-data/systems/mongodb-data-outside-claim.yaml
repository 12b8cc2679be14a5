# The volume is mounted beside the data directory.
system: mongodb
bundle: ensembles/mongodb-sound.yaml
setting: mongodb/kept/data
changes:
- from: "mountPath: /data/db"
  to: "mountPath: /var/lib/mongodb"
