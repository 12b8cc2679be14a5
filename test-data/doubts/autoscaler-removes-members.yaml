# The autoscaler can leave one member.
# verdict: redis nodeFails unknown
# says: the HorizontalPodAutoscaler redis can remove members
bundle: ensembles/redis-sound.yaml
adds: |
  apiVersion: autoscaling/v2
  kind: HorizontalPodAutoscaler
  metadata: { name: redis }
  spec:
    scaleTargetRef: { apiVersion: apps/v1, kind: StatefulSet, name: redis }
    maxReplicas: 3
