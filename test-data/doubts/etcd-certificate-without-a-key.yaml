# The listener for metrics has no certificate.
# verdict: etcd nodeFails,drain,update unknown
# says: the server needs both a certificate and its key
bundle: ensembles/etcd-sound.yaml
changes:
- from: "        - etcd\n"
  to: "        - etcd\n        - --listen-metrics-urls=https://0.0.0.0:2381\n"
