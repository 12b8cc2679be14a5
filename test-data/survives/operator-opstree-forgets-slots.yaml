# Without nodeConfVolume, nodes.conf is deleted with the pod.
# verdict: cache podReplaced,fullRestart unknown
# says: has lost nodes.conf
apiVersion: redis.redis.opstreelabs.in/v1beta2
kind: RedisCluster
metadata:
  name: cache
spec:
  kubernetesConfig: {image: "quay.io/opstree/redis:v7.0.15"}
  clusterSize: 3
  persistenceEnabled: true
  storage:
    volumeClaimTemplate:
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
