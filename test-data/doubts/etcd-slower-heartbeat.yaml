# The timeout is ten heartbeats.
# verdict: etcd nodeFails,drain,update survives
bundle: ensembles/etcd-sound.yaml
changes:
- from: "        - etcd\n"
  to: "        - etcd\n        - --heartbeat-interval=250\n        - --election-timeout=2500\n"
