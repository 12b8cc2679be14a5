# volumeSpec has both an emptyDir and a claim, as after a merge of two overlays. The operator takes the claim.
# verdict: shop fullRestart survives
# no finding: data-in-empty-dir
apiVersion: pxc.percona.com/v1
kind: PerconaXtraDBCluster
metadata: {name: shop, namespace: data}
spec:
  crVersion: 1.19.0
  pxc:
    size: 3
    volumeSpec: {emptyDir: {}, persistentVolumeClaim: {resources: {requests: {storage: 10Gi}}}}
  haproxy: {enabled: true, size: 2}
