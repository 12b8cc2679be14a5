# The operator of Percona creates a PostgresCluster, which owns the StatefulSets. All of them are one system.
# verdict: shop podReplaced,update survives
# says: PerconaPGCluster default/shop 2 members in 2 StatefulSets
# never says: PostgresCluster default/shop
apiVersion: pgv2.percona.com/v2
kind: PerconaPGCluster
metadata: {name: shop, uid: outer}
spec: {instances: [{name: main, replicas: 2}]}
---
apiVersion: postgres-operator.crunchydata.com/v1beta1
kind: PostgresCluster
metadata:
  name: shop
  uid: inner
  ownerReferences: [{apiVersion: pgv2.percona.com/v2, kind: PerconaPGCluster, name: shop, uid: outer}]
spec: {instances: [{name: main, replicas: 2}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: shop-main-x7k2
  uid: shop-main-x7k2
  ownerReferences: [{apiVersion: postgres-operator.crunchydata.com/v1beta1, kind: PostgresCluster, name: shop, uid: inner}]
spec:
  replicas: 1
  selector: {matchLabels: &labels {postgres-operator.crunchydata.com/cluster: shop, postgres-operator.crunchydata.com/instance-set: main, postgres-operator.crunchydata.com/instance: x7k2}}
  template:
    metadata: {labels: *labels}
    spec: {containers: [{name: main, image: postgres}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: shop-main-b4mq
  uid: shop-main-b4mq
  ownerReferences: [{apiVersion: postgres-operator.crunchydata.com/v1beta1, kind: PostgresCluster, name: shop, uid: inner}]
spec:
  replicas: 1
  selector: {matchLabels: &labels {postgres-operator.crunchydata.com/cluster: shop, postgres-operator.crunchydata.com/instance-set: main, postgres-operator.crunchydata.com/instance: b4mq}}
  template:
    metadata: {labels: *labels}
    spec: {containers: [{name: main, image: postgres}]}
