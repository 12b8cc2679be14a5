# Volumes that an administrator has created are as good as others.
# verdict: etcd nodeFails,podReplaced,drain,update survives
bundle: ensembles/etcd-sound.yaml
changes:
- from: "      accessModes: [ReadWriteOnce]\n"
  to: |2
          accessModes: [ReadWriteOnce]
          storageClassName: ""
