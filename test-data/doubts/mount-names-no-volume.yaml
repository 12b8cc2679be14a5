# The API server refuses the pods.
# verdict: etcd nodeFails,podReplaced,drain,update unknown
# says: the pod has no volume dat
bundle: ensembles/etcd-sound.yaml
changes:
- from: "{ name: data, mountPath"
  to: "{ name: dat, mountPath"
