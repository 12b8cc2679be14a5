# The delay is in seconds, so the failover begins after eight hours.
# verdict: orders nodeFails unknown
# says: spec.failoverDelay
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: { name: orders }
spec:
  instances: 3
  storage: { size: 20Gi }
  affinity: { podAntiAffinityType: required }
  failoverDelay: 30000
