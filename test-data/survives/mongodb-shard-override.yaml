# shardOverrides gives one shard two members.
# finding: error too-few-members
apiVersion: mongodb.com/v1
kind: MongoDB
metadata: {name: docs, namespace: data}
spec:
  type: ShardedCluster
  version: 8.0.4
  credentials: ops-manager
  opsManager: {configMapRef: {name: ops-manager}}
  shardCount: 2
  mongodsPerShardCount: 3
  mongosCount: 2
  configServerCount: 3
  shardOverrides:
    - {shardNames: [docs-1], members: 2}
