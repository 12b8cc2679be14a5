# PostgreSQL also stays stopped in new pods.
# verdict: orders podReplaced,fullRestart unknown
# says: fencedInstances
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: orders
  annotations: { cnpg.io/fencedInstances: '["*"]' }
spec:
  instances: 3
  storage: { size: 20Gi }
  affinity: { podAntiAffinityType: required }
