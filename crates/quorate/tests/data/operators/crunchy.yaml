# The budget of the first cluster keeps its only pod. The second cluster only prefers different nodes.
apiVersion: postgres-operator.crunchydata.com/v1beta1
kind: PostgresCluster
metadata: {name: wiki}
spec:
  postgresVersion: 17
  instances:
    - minAvailable: 1
      dataVolumeClaimSpec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: postgres-operator.crunchydata.com/v1beta1
kind: PostgresCluster
metadata: {name: shop}
spec:
  postgresVersion: 17
  instances:
    - replicas: 2
      dataVolumeClaimSpec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
