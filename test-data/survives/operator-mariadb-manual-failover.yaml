# Nothing makes a replica the primary, and nothing replaces the pods.
# verdict: shop nodeFails,update unknown
# says: a person must choose a new primary
apiVersion: k8s.mariadb.com/v1alpha1
kind: MariaDB
metadata: {name: shop}
spec:
  replicas: 3
  storage: {size: 10Gi}
  replication: {enabled: true, primary: {autoFailover: false}}
  updateStrategy: {type: OnDelete}
  affinity: {antiAffinityEnabled: true}
