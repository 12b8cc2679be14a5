# No member can write to its volume.
# verdict: etcd nodeFails,podReplaced,drain,update unknown
# says: a claim allows only reading
bundle: ensembles/etcd-sound.yaml
changes:
- from: "[ReadWriteOnce]"
  to: "[ReadOnlyMany]"
