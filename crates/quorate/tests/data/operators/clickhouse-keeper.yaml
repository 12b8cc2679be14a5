# The budget allows too many evictions, and the template keeps no members apart.
apiVersion: clickhouse-keeper.altinity.com/v1
kind: ClickHouseKeeperInstallation
metadata: {name: events}
spec:
  defaults:
    templates: {podTemplate: apart, dataVolumeClaimTemplate: data}
  configuration:
    clusters:
      - name: main
        pdbMaxUnavailable: 2
        layout: {replicasCount: 3}
  templates:
    podTemplates:
      - name: apart
        metadata: {labels: {team: events}}
    volumeClaimTemplates:
      - name: data
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
