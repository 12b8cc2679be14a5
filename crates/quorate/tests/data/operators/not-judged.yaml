apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: { name: redis }
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: { name: consul }
---
apiVersion: couchbase.com/v2
kind: CouchbaseCluster
metadata: { name: dc1 }
---
apiVersion: rabbitmq.com/v1beta1
kind: RabbitmqCluster
metadata: { name: orders }
spec: three
---
apiVersion: core.strimzi.io/v1
kind: StrimziPodSet
metadata: { name: events-kafka }
---
apiVersion: mongodb.com/v1
kind: MongoDBMultiCluster
metadata: { name: world }
---
apiVersion: kubedb.com/v1
kind: Redis
metadata: { name: sessions }
