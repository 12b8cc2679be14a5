# 3.4 does not have this flag.
# verdict: etcd nodeFails,drain,update unknown
# says: this version of the server may refuse the flag
bundle: ensembles/etcd-sound.yaml
changes:
- from: "        - etcd\n"
  to: "        - etcd\n        - --socket-reuse-port\n"
- from: "quay.io/coreos/etcd:v3.6.4"
  to: "quay.io/coreos/etcd:v3.4.37"
