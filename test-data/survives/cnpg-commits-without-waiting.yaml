# A commit returns before any disk has it.
# verdict: orders nodeFails unknown
# says: synchronous_commit = off
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: { name: orders }
spec:
  instances: 3
  storage: { size: 20Gi }
  affinity: { podAntiAffinityType: required }
  postgresql:
    parameters: { synchronous_commit: "off" }
