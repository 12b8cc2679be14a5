# The probe of the user replaces that of the operator.
# says: does not read spec.readinessProbe.exec
apiVersion: redis.redis.opstreelabs.in/v1beta2
kind: RedisSentinel
metadata: {name: cache}
spec:
  clusterSize: 3
  readinessProbe: {exec: {command: ["true"]}}
