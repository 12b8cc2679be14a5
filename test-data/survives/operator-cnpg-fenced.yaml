# PostgreSQL is stopped in both replicas.
# verdict: orders nodeFails unknown
# says: cnpg.io/fencedInstances
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: orders
  annotations:
    cnpg.io/fencedInstances: '["orders-2", "orders-3"]'
spec:
  instances: 3
  storage: {size: 10Gi}
  affinity: {podAntiAffinityType: required}
