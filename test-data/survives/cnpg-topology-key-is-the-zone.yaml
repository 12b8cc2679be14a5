# The required term of the operator has the key of the user.
# verdict: orders nodeFails,zoneFails survives
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: orders}
spec:
  storage: {size: 20Gi}
  instances: 3
  affinity: {podAntiAffinityType: required, topologyKey: topology.kubernetes.io/zone}
