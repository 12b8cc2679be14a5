# spec.placement.mon requires a different zone for each monitor.
# verdict: rook-ceph zoneFails survives
apiVersion: ceph.rook.io/v1
kind: CephCluster
metadata: {name: rook-ceph, namespace: rook-ceph}
spec:
  mon: {count: 3}
  placement:
    mon:
      podAntiAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector: {matchLabels: {app: rook-ceph-mon}}
            topologyKey: topology.kubernetes.io/zone
  disruptionManagement: {managePodBudgets: true}
