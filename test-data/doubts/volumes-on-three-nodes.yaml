# Each local volume has a node of its own.
# verdict: vault nodeFails,podReplaced,drain,update survives
bundle: ensembles/vault-sound.yaml
changes:
- from: "      accessModes: [ReadWriteOnce]\n"
  to: |2
          accessModes: [ReadWriteOnce]
          storageClassName: local
adds: |
  apiVersion: v1
  kind: PersistentVolume
  metadata: { name: a }
  spec:
    storageClassName: local
    accessModes: [ReadWriteOnce]
    capacity: { storage: 10Gi }
    local: { path: /mnt/a }
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [node-1] }]
  ---
  apiVersion: v1
  kind: PersistentVolume
  metadata: { name: b }
  spec:
    storageClassName: local
    accessModes: [ReadWriteOnce]
    capacity: { storage: 10Gi }
    local: { path: /mnt/b }
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [node-2] }]
  ---
  apiVersion: v1
  kind: PersistentVolume
  metadata: { name: c }
  spec:
    storageClassName: local
    accessModes: [ReadWriteOnce]
    capacity: { storage: 10Gi }
    local: { path: /mnt/c }
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [node-3] }]
