# Each rack has a StatefulSet. Together they are the three members of the datacenter, which is judged.
# verdict: east nodeFails,drain,update survives
# says: 3 members in 3 StatefulSets
# never says: not judged
apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: {name: east, uid: east}
spec: {clusterName: shop, size: 3, racks: [{name: a}, {name: b}, {name: c}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: shop-east-a-sts
  uid: shop-east-a-sts
  ownerReferences: [{apiVersion: cassandra.datastax.com/v1beta1, kind: CassandraDatacenter, name: east, uid: east}]
spec:
  replicas: 1
  selector: {matchLabels: &labels {cassandra.datastax.com/datacenter: east, cassandra.datastax.com/rack: a}}
  template:
    metadata: {labels: *labels}
    spec: {containers: [{name: main, image: cassandra}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: shop-east-b-sts
  uid: shop-east-b-sts
  ownerReferences: [{apiVersion: cassandra.datastax.com/v1beta1, kind: CassandraDatacenter, name: east, uid: east}]
spec:
  replicas: 1
  selector: {matchLabels: &labels {cassandra.datastax.com/datacenter: east, cassandra.datastax.com/rack: b}}
  template:
    metadata: {labels: *labels}
    spec: {containers: [{name: main, image: cassandra}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: shop-east-c-sts
  uid: shop-east-c-sts
  ownerReferences: [{apiVersion: cassandra.datastax.com/v1beta1, kind: CassandraDatacenter, name: east, uid: east}]
spec:
  replicas: 1
  selector: {matchLabels: &labels {cassandra.datastax.com/datacenter: east, cassandra.datastax.com/rack: c}}
  template:
    metadata: {labels: *labels}
    spec: {containers: [{name: main, image: cassandra}]}
