# A loss of power can lose written data.
# verdict: etcd fullRestart unknown
# says: the StorageClass fast mounts volumes with nobarrier
bundle: ensembles/etcd-sound.yaml
changes:
- from: "      accessModes: [ReadWriteOnce]\n"
  to: |2
          accessModes: [ReadWriteOnce]
          storageClassName: fast
adds: |
  apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata: { name: fast }
  provisioner: rancher.io/local-path
  mountOptions: [nobarrier]
