# Claims are limited to 50Gi; no broker starts.
# verdict: brokers all fails
# says: a PVC violates max.storage of the LimitRange team, so no new member can start
bundle: survives/strimzi-sound.yaml
adds: |
  apiVersion: v1
  kind: LimitRange
  metadata: {name: team}
  spec: {limits: [{type: PersistentVolumeClaim, max: {storage: 50Gi}}]}
