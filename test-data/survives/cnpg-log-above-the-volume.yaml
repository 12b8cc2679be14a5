# The write-ahead log that is kept fills the volume.
# verdict: orders nodeFails unknown
# says: wal_keep_size leaves no room in the volume
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: { name: orders }
spec:
  instances: 3
  storage: { size: 20Gi }
  affinity: { podAntiAffinityType: required }
  postgresql:
    parameters: { wal_keep_size: 32GB }
  resources:
    limits: { memory: 1Gi }
