# Two volumes can be on one node.
# verdict: etcd nodeFails unknown
# says: the StorageClass fast binds each volume before its pod is placed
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
  volumeBindingMode: Immediate
