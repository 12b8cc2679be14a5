# A required term over zones would leave two of five instances Pending in three zones.
# verdict: orders zoneFails unknown
# says: spec.topologySpreadConstraints
# never says: a zone for each instance
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: orders}
spec:
  storage: {size: 20Gi}
  instances: 5
  affinity: {podAntiAffinityType: required}
