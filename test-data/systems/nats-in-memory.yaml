# The servers may store nothing in files.
system: nats
bundle: ensembles/nats-sound.yaml
setting: nats-jetstream/doubt/all streams are in memory
changes:
- from: "store_dir: /data }"
  to: "store_dir: /data, max_file_store: 0 }"
