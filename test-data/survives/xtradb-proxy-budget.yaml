# The only HAProxy pod has a budget with minAvailable 1.
# says: through a single pod of haproxy
# finding: error blocks-drains
apiVersion: pxc.percona.com/v1
kind: PerconaXtraDBCluster
metadata: {name: shop, namespace: data}
spec:
  crVersion: 1.19.0
  unsafeFlags: {proxySize: true}
  pxc:
    size: 3
    volumeSpec: {persistentVolumeClaim: {resources: {requests: {storage: 10Gi}}}}
  haproxy:
    enabled: true
    size: 1
    podDisruptionBudget: {minAvailable: 1}
