# The operator gives the constraint its selector and its maxSkew.
# no finding: spread-selects-nothing
# verdict: shop zoneFails survives
apiVersion: pxc.percona.com/v1
kind: PerconaXtraDBCluster
metadata: {name: shop}
spec:
  pxc:
    size: 3
    volumeSpec: {persistentVolumeClaim: {resources: {requests: {storage: 10Gi}}}}
    topologySpreadConstraints:
      - {topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, minDomains: 3}
