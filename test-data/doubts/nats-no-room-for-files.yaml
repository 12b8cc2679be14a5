# 0 was meant as no limit.
# verdict: nats nodeFails,drain,update unknown
# says: no stream can be stored in files
bundle: ensembles/nats-sound.yaml
changes:
- from: "store_dir: /data }"
  to: "store_dir: /data, max_file_store: 0 }"
