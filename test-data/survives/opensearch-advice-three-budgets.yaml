# Three pools with one manager each. A budget of one eviction in each pool lets all three go at once.
# finding: error missing-budget
# says: one PodDisruptionBudget for all cluster managers
# never says: enable: true
apiVersion: opensearch.org/v1
kind: OpenSearchCluster
metadata: {name: logs, namespace: data}
spec:
  general: {serviceName: logs, version: 3.2.0}
  nodePools:
    - {component: a, replicas: 1, roles: [cluster_manager, data]}
    - {component: b, replicas: 1, roles: [cluster_manager, data]}
    - {component: c, replicas: 1, roles: [cluster_manager, data]}
