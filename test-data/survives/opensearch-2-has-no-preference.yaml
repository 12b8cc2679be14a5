# The 2.x operator sets no anti-affinity, and 3.x only prefers different nodes. Both serve this API group.
# verdict: logs nodeFails fails|unknown
apiVersion: opensearch.opster.io/v1
kind: OpenSearchCluster
metadata: {name: logs, namespace: data}
spec:
  general: {serviceName: logs, version: 2.19.0}
  nodePools:
    - {component: a, replicas: 3, roles: [cluster_manager, data], pdb: {enable: true, maxUnavailable: 1}}
