# A LimitRange caps claims at 10Gi; the 20Gi claims are refused and no instance starts.
# verdict: pg all fails
# says: a PVC violates max.storage of the LimitRange claims, so no new member can start
bundle: survives/cnpg-sound.yaml
adds: |
  apiVersion: v1
  kind: LimitRange
  metadata: { name: claims }
  spec:
    limits:
    - type: PersistentVolumeClaim
      max: { storage: 10Gi }
