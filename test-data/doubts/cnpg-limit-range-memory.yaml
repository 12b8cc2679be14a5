# A LimitRange allows 1Gi.
# verdict: pg all fails
# says: the server violates max.memory of the LimitRange team, so no new member can start
bundle: survives/cnpg-sound.yaml
adds: |
  apiVersion: v1
  kind: LimitRange
  metadata: {name: team}
  spec: {limits: [{type: Container, max: {memory: 1Gi}}]}
