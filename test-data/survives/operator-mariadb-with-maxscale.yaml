# With MaxScale, the operator leaves the failover to it, whatever autoFailover says.
# verdict: shop nodeFails unknown
# says: MaxScale chooses a new primary
# never says: a person must choose
apiVersion: k8s.mariadb.com/v1alpha1
kind: MariaDB
metadata: {name: shop}
spec:
  replicas: 3
  storage: {size: 10Gi}
  affinity: {antiAffinityEnabled: true}
  replication: {enabled: true, primary: {autoFailover: false}}
  maxScaleRef: {name: proxy}
