# Without fsGroup, the user cannot write to a new volume.
# verdict: etcd nodeFails,podReplaced,drain,update unknown
# says: a new volume often belongs to root, and the pod has another user but no fsGroup
bundle: ensembles/etcd-sound.yaml
changes:
- from: ", fsGroup: 1000"
  to: ""
