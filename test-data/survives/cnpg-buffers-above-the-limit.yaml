# The buffers are larger than the memory of a pod.
# verdict: orders nodeFails unknown
# says: shared_buffers leaves no room
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: { name: orders }
spec:
  instances: 3
  storage: { size: 20Gi }
  affinity: { podAntiAffinityType: required }
  postgresql:
    parameters: { shared_buffers: 8GB }
  resources:
    limits: { memory: 1Gi }
