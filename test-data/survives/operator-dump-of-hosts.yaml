# Each host has a StatefulSet. Together they are the two replicas of the shard, which is judged.
# says: 2 members in 2 StatefulSets
# never says: not judged
apiVersion: clickhouse.altinity.com/v1
kind: ClickHouseInstallation
metadata: {name: events, uid: events}
spec:
  configuration: {clusters: [{name: main, layout: {replicasCount: 2}}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: chi-events-main-0-0
  uid: chi-events-main-0-0
  ownerReferences: [{apiVersion: clickhouse.altinity.com/v1, kind: ClickHouseInstallation, name: events, uid: events}]
spec:
  replicas: 1
  selector: {matchLabels: &labels {clickhouse.altinity.com/chi: events, clickhouse.altinity.com/cluster: main, clickhouse.altinity.com/shard: "0", clickhouse.altinity.com/replica: "0"}}
  template:
    metadata: {labels: *labels}
    spec: {containers: [{name: main, image: clickhouse}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: chi-events-main-0-1
  uid: chi-events-main-0-1
  ownerReferences: [{apiVersion: clickhouse.altinity.com/v1, kind: ClickHouseInstallation, name: events, uid: events}]
spec:
  replicas: 1
  selector: {matchLabels: &labels {clickhouse.altinity.com/chi: events, clickhouse.altinity.com/cluster: main, clickhouse.altinity.com/shard: "0", clickhouse.altinity.com/replica: "1"}}
  template:
    metadata: {labels: *labels}
    spec: {containers: [{name: main, image: clickhouse}]}
