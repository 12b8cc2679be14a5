# The server cannot read its file.
# verdict: nats nodeFails,podReplaced,drain,update unknown
# says: nats.conf in the ConfigMap nats has wrong syntax
bundle: ensembles/nats-sound.yaml
changes:
- from: "{ store_dir: /data }"
  to: "{ store_dir: /data"
