# 3.5 has no feature gates.
# verdict: etcd nodeFails,drain,update unknown
# says: the server exits if it is older than 3.6
bundle: ensembles/etcd-sound.yaml
changes:
- from: "        - etcd\n"
  to: "        - etcd\n        - --feature-gates=InitialCorruptCheck=true\n"
- from: "quay.io/coreos/etcd:v3.6.4"
  to: "quay.io/coreos/etcd:v3.5.21"
