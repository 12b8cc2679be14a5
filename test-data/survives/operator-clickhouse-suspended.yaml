# The operator applies no change while the installation is suspended.
# says: does not read spec.suspend
apiVersion: clickhouse.altinity.com/v1
kind: ClickHouseInstallation
metadata: {name: events}
spec:
  suspend: "yes"
  configuration: {clusters: [{name: main, layout: {replicasCount: 2}}]}
