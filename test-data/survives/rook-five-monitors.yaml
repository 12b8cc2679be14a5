# From five monitors on, the budget of Rook allows two evictions.
# verdict: rook-ceph drain survives
# says: 2 of 5 members
apiVersion: ceph.rook.io/v1
kind: CephCluster
metadata: {name: rook-ceph}
spec:
  mon: {count: 5}
  disruptionManagement: {managePodBudgets: true}
