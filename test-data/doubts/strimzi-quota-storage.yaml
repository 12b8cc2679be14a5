# The quota has no room for a broker's claim.
# verdict: controllers all unknown
# says: the workloads of the namespace need more requests.storage than the ResourceQuota team allows, so a new member may be refused
bundle: survives/strimzi-sound.yaml
adds: |
  apiVersion: v1
  kind: ResourceQuota
  metadata: {name: team}
  spec: {hard: {requests.storage: 90Gi}}
