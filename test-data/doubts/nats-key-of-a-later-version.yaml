# 2.9 does not have this key.
# verdict: nats nodeFails,drain,update unknown
# says: a server before 2.10 may refuse its configuration
bundle: ensembles/nats-sound.yaml
changes:
- from: "nats:2.12-alpine"
  to: "nats:2.9.25-alpine"
- from: "store_dir: /data }"
  to: "store_dir: /data, sync_interval: always }"
