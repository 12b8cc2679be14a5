# The unit m means thousandths of a byte.
# verdict: etcd nodeFails,podReplaced,drain,update unknown
# says: a claim asks for less than 64Mi
bundle: ensembles/etcd-sound.yaml
changes:
- from: "storage: 10Gi"
  to: "storage: 10m"
