# spec.storage only mounts a Secret, so the operator creates no claim.
# verdict: cache fullRestart fails|unknown
apiVersion: redis.redis.opstreelabs.in/v1beta2
kind: Redis
metadata:
  name: cache
spec:
  kubernetesConfig: {image: "quay.io/opstree/redis:v7.0.15"}
  storage:
    volumeMount:
      volume: [{name: users, secret: {secretName: users}}]
      mountPath: [{name: users, mountPath: /etc/users}]
