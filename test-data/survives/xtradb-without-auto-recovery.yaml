# autoRecovery is off, so after all members have crashed a person must choose the one that starts.
# verdict: shop fullRestart fails|unknown
apiVersion: pxc.percona.com/v1
kind: PerconaXtraDBCluster
metadata: {name: shop, namespace: data}
spec:
  crVersion: 1.19.0
  pxc:
    size: 3
    autoRecovery: false
    volumeSpec: {persistentVolumeClaim: {resources: {requests: {storage: 10Gi}}}}
  haproxy: {enabled: true, size: 2}
