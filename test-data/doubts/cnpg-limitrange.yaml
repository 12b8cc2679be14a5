# A LimitRange caps container memory at 1Gi; the 2Gi pods are rejected.
# verdict: pg all fails
# says: the server violates max.memory of the LimitRange caps, so no new member can start
bundle: survives/cnpg-sound.yaml
adds: |
  apiVersion: v1
  kind: LimitRange
  metadata: { name: caps }
  spec:
    limits:
    - type: Container
      max: { memory: 1Gi }
