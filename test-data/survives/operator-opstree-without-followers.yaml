# The keys of a leader are unavailable while it is.
# verdict: sessions nodeFails,drain,update fails
apiVersion: redis.redis.opstreelabs.in/v1beta2
kind: RedisCluster
metadata: {name: sessions}
spec:
  clusterSize: 3
  kubernetesConfig: {image: "quay.io/opstree/redis:v7.0.15"}
  persistenceEnabled: true
  storage:
    volumeClaimTemplate:
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  redisFollower: {replicas: 0}
  redisLeader:
    pdb: {enabled: true}
    affinity:
      podAntiAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector: {matchLabels: {app: sessions-leader}}
            topologyKey: kubernetes.io/hostname
