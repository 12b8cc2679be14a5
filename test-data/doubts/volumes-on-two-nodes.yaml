# Two of the three local volumes are on one node.
# verdict: vault nodeFails unknown
# says: the volumes of 3 members are on fewer nodes, namely 2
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
        - matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [node-1] }]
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
        - matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [node-2] }]
