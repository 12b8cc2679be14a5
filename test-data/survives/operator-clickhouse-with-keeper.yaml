# Two shards of two replicas, and three Keepers, each with a claim and a node of its own.
# verdict: events nodeFails,drain,update,fullRestart survives
apiVersion: clickhouse.altinity.com/v1
kind: ClickHouseInstallation
metadata: {name: events}
spec:
  defaults:
    templates: {podTemplate: apart, dataVolumeClaimTemplate: data}
  configuration:
    zookeeper:
      nodes: [{host: keeper-events}]
    clusters:
      - name: main
        layout: {shardsCount: 2, replicasCount: 2}
  templates:
    podTemplates:
      - name: apart
        podDistribution: [{type: ShardAntiAffinity}]
    volumeClaimTemplates:
      - name: data
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: clickhouse-keeper.altinity.com/v1
kind: ClickHouseKeeperInstallation
metadata: {name: events}
spec:
  defaults:
    templates: {podTemplate: apart, dataVolumeClaimTemplate: data}
  configuration:
    clusters:
      - name: main
        layout: {replicasCount: 3}
  templates:
    podTemplates:
      - name: apart
        podDistribution: [{type: ShardAntiAffinity}]
    volumeClaimTemplates:
      - name: data
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
