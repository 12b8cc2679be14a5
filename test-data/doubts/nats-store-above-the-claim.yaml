# The streams can fill the volume.
# verdict: nats nodeFails,podReplaced,drain,update unknown
# says: jetstream.max_file_store does not fit the claim of a member
bundle: ensembles/nats-sound.yaml
changes:
- from: "{ store_dir: /data }"
  to: "{ store_dir: /data, max_file_store: 100GB }"
