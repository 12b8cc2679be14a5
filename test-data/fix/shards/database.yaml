apiVersion: mongodb.com/v1
kind: MongoDB
metadata: { name: orders }
spec:
  type: ShardedCluster
  version: 8.0.0
  shardCount: 12
  mongodsPerShardCount: 3
  mongosCount: 2
  configServerCount: 3
