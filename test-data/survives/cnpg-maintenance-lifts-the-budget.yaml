# During the window, the operator deletes the budget of the replicas.
# says: the replicas have no PDB
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: orders}
spec:
  storage: {size: 20Gi}
  instances: 3
  nodeMaintenanceWindow: {inProgress: true}
