# spec.mon.zones puts each of three monitors into one of three zones.
# verdict: rook-ceph zoneFails survives
apiVersion: ceph.rook.io/v1
kind: CephCluster
metadata: {name: rook-ceph, namespace: rook-ceph}
spec:
  mon:
    count: 3
    failureDomainLabel: topology.kubernetes.io/zone
    zones: [{name: a}, {name: b}, {name: c}]
  disruptionManagement: {managePodBudgets: true}
