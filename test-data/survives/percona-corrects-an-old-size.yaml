# Before crVersion 1.15, the operator makes the size odd in silence.
# no finding: operator-refuses
# says: 5 members
apiVersion: pxc.percona.com/v1
kind: PerconaXtraDBCluster
metadata: {name: shop}
spec:
  crVersion: 1.14.0
  pxc:
    size: 4
    volumeSpec: {persistentVolumeClaim: {resources: {requests: {storage: 10Gi}}}}
