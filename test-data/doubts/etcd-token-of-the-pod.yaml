# The token differs between the pods.
# verdict: etcd nodeFails,drain,update unknown
# says: each member computes other identities, and refuses the rest
bundle: ensembles/etcd-sound.yaml
changes:
- from: "        - etcd\n"
  to: "        - etcd\n        - --initial-cluster-token=$(POD_NAME)\n"
