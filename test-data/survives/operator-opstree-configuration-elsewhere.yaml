# The configuration is in a ConfigMap, and can switch the persistence off.
# verdict: cache fullRestart unknown
apiVersion: redis.redis.opstreelabs.in/v1beta2
kind: Redis
metadata:
  name: cache
spec:
  kubernetesConfig: {image: "quay.io/opstree/redis:v7.0.15"}
  storage:
    volumeClaimTemplate:
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  redisConfig: {additionalRedisConfig: settings}
