# The default budget keeps both of two servers, and the sentinels need all three for a failover.
apiVersion: redis.redis.opstreelabs.in/v1beta2
kind: RedisReplication
metadata: {name: cache}
spec:
  clusterSize: 2
  kubernetesConfig: {image: "quay.io/opstree/redis:v7.0.15"}
  storage:
    volumeClaimTemplate:
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  pdb: {enabled: true}
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - labelSelector: {matchLabels: {app: cache}}
          topologyKey: kubernetes.io/hostname
---
apiVersion: redis.redis.opstreelabs.in/v1beta2
kind: RedisSentinel
metadata: {name: cache}
spec:
  clusterSize: 3
  kubernetesConfig: {image: "quay.io/opstree/redis:v7.0.15"}
  pdb: {enabled: true}
  redisSentinelConfig: {redisReplicationName: cache, quorum: "3"}
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - labelSelector: {matchLabels: {app: cache-sentinel}}
          topologyKey: kubernetes.io/hostname
