# By default, an update restarts the primary without a switchover. An empty list of fenced instances changes nothing.
# verdict: orders nodeFails,update survives
# says: clients wait while an update restarts the primary
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: orders
  annotations:
    cnpg.io/fencedInstances: "[]"
spec:
  instances: 3
  storage: {size: 10Gi}
  affinity: {podAntiAffinityType: required}
