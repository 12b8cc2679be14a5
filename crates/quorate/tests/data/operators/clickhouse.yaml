# By default, the servers have no volume, and replicas copy nothing.
apiVersion: clickhouse.altinity.com/v1
kind: ClickHouseInstallation
metadata: {name: events}
spec:
  configuration:
    clusters:
      - name: main
        layout: {replicasCount: 2}
