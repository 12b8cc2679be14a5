# The label app of the custom resource replaces that of the pods. The term selects them, and the budget of the operator does not.
# verdict: cache nodeFails survives
# no finding: selects-nothing
# finding: error missing-budget
# says: metadata.labels replaces their label app or role
apiVersion: redis.redis.opstreelabs.in/v1beta2
kind: RedisSentinel
metadata:
  name: cache
  labels: {app: shop}
spec:
  kubernetesConfig: {image: "quay.io/opstree/redis:v7.0.15"}
  clusterSize: 3
  pdb: {enabled: true}
  redisSentinelConfig: {redisReplicationName: cache}
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - labelSelector: {matchLabels: {app: shop}}
          topologyKey: kubernetes.io/hostname
