# A patch can change anything in the pods. This one removes the anti-affinity.
# verdict: orders nodeFails unknown
# says: cnpg.io/podPatch
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: orders
  annotations:
    cnpg.io/podPatch: '[{"op": "remove", "path": "/spec/affinity"}]'
spec:
  instances: 3
  storage: {size: 10Gi}
  affinity: {podAntiAffinityType: required}
