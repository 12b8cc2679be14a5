# 3.7 has no experimental flags.
# verdict: etcd nodeFails,drain,update unknown
# says: the server exits if it is 3.7 or later
bundle: ensembles/etcd-sound.yaml
changes:
- from: "        - etcd\n"
  to: "        - etcd\n        - --experimental-initial-corrupt-check=true\n"
- from: "quay.io/coreos/etcd:v3.6.4"
  to: "quay.io/coreos/etcd:v3.7.0"
