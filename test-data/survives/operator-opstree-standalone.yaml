# A single server without a volume.
# verdict: cache fullRestart unknown
apiVersion: redis.redis.opstreelabs.in/v1beta2
kind: Redis
metadata: {name: cache}
spec:
  kubernetesConfig: {image: "quay.io/opstree/redis:v7.0.15"}
