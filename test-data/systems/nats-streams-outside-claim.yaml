# Without store_dir, the streams are in /tmp.
system: nats
bundle: ensembles/nats-sound.yaml
setting: nats-jetstream/kept/streams
changes:
- from: "jetstream { store_dir: /data }"
  to: "jetstream {}"
