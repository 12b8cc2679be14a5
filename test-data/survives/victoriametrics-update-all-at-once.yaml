# rollingUpdateStrategyBehavior lets the operator restart all storage nodes at once.
# says: an update can restart 3 of 3 pods at once
apiVersion: operator.victoriametrics.com/v1beta1
kind: VMCluster
metadata: {name: main, namespace: monitoring}
spec:
  retentionPeriod: "12"
  vmstorage:
    replicaCount: 3
    rollingUpdateStrategyBehavior: {maxUnavailable: 100%}
    storage: {volumeClaimTemplate: {spec: {resources: {requests: {storage: 50Gi}}}}}
