# The server refuses a timeout below five heartbeats.
# verdict: etcd nodeFails,drain,update unknown
# says: the server exits unless the election timeout is five times as long
bundle: ensembles/etcd-sound.yaml
changes:
- from: "        - etcd\n"
  to: "        - etcd\n        - --heartbeat-interval=500\n"
