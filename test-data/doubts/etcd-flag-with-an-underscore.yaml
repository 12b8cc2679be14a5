# The server has no such flag.
# verdict: etcd nodeFails,drain,update unknown
# says: the server exits: its flags have hyphens between their words
bundle: ensembles/etcd-sound.yaml
changes:
- from: "        - etcd\n"
  to: "        - etcd\n        - --snapshot_count=10000\n"
