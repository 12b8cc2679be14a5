# One instance in a maintenance window with reusePVC false. The operator drops the budget only if the claim is reused.
# finding: error blocks-drains
# never says: enablePDB to false
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: shop, namespace: data}
spec:
  instances: 1
  storage: {size: 10Gi}
  nodeMaintenanceWindow: {inProgress: true, reusePVC: false}
