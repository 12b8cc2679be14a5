# The operator only prefers different nodes, but the constraint of the user requires them.
# verdict: orders nodeFails survives
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: orders}
spec:
  instances: 3
  storage: {size: 20Gi}
  topologySpreadConstraints:
    - maxSkew: 1
      minDomains: 3
      topologyKey: kubernetes.io/hostname
      whenUnsatisfiable: DoNotSchedule
      labelSelector: {matchLabels: {cnpg.io/cluster: orders}}
