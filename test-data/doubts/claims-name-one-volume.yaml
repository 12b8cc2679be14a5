# Only one claim can bind the volume.
# verdict: etcd nodeFails,podReplaced,drain,update unknown
# says: the PVCs of all members name the same volume, which only one can bind
bundle: ensembles/etcd-sound.yaml
changes:
- from: "      accessModes: [ReadWriteOnce]\n"
  to: |2
          accessModes: [ReadWriteOnce]
          volumeName: etcd-data
