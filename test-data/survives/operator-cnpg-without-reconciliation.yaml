# While the operator ignores the cluster, nothing promotes a replica or creates a pod.
# verdict: orders nodeFails,podReplaced,fullRestart unknown
# says: cnpg.io/reconciliationLoop
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: orders
  annotations:
    cnpg.io/reconciliationLoop: disabled
spec:
  instances: 3
  storage: {size: 10Gi}
  affinity: {podAntiAffinityType: required}
