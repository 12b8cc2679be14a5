# No stream can have replicas.
# verdict: nats nodeFails unknown
# says: Quorate does not know the setting jetstream.unique_tag
bundle: ensembles/nats-sound.yaml
changes:
- from: "{ store_dir: /data }"
  to: "{ store_dir: /data, unique_tag: \"az:\" }"
