# pxc.size 4 without unsafeFlags. The API server accepts it, and then the operator stops reconciling: a new cluster never starts.
# finding: error operator-refuses
# verdict: shop all fails
apiVersion: pxc.percona.com/v1
kind: PerconaXtraDBCluster
metadata: {name: shop, namespace: data}
spec:
  crVersion: 1.19.0
  pxc:
    size: 4
    volumeSpec: {persistentVolumeClaim: {resources: {requests: {storage: 10Gi}}}}
  haproxy: {enabled: true, size: 2}
