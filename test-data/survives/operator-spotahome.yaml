# By default, the data is in an emptyDir, and different nodes are only preferred.
# verdict: cache nodeFails unknown
# says: the data of each member is deleted with its pod
apiVersion: databases.spotahome.com/v1
kind: RedisFailover
metadata: {name: cache}
spec:
  redis: {replicas: 3}
  sentinel: {replicas: 3}
