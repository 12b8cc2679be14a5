# The server refuses to get a setting in two ways.
# verdict: etcd nodeFails,podReplaced,drain,update unknown
# says: a flag and a variable give the same setting
bundle: ensembles/etcd-sound.yaml
changes:
- from: "        env:\n"
  to: "        env:\n        - { name: ETCD_DATA_DIR, value: /var/lib/etcd/data }\n"
