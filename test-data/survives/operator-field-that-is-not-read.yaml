# The model does not read the scheduler, which can change only the places of the members.
# verdict: shop nodeFails,zoneFails unknown
# verdict: shop drain,fullRestart survives
# says: Quorate does not read spec.pxc.schedulerName
apiVersion: pxc.percona.com/v1
kind: PerconaXtraDBCluster
metadata: {name: shop}
spec:
  pxc:
    size: 3
    schedulerName: packer
    volumeSpec: {persistentVolumeClaim: {resources: {requests: {storage: 10Gi}}}}
