# A zone can have the primary and the one standby with the last commit. The operator then promotes no replica.
# verdict: orders zoneFails fails|unknown
# verdict: orders nodeFails survives
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: orders
spec:
  instances: 5
  storage: {size: 10Gi}
  affinity: {podAntiAffinityType: required}
  postgresql:
    synchronous: {method: any, number: 1, failoverQuorum: true}
  topologySpreadConstraints:
    - topologyKey: topology.kubernetes.io/zone
      maxSkew: 1
      minDomains: 3
      whenUnsatisfiable: DoNotSchedule
      labelSelector: {matchLabels: {cnpg.io/cluster: orders}}
