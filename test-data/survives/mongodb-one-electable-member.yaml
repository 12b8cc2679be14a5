# Three members vote, but two have priority 0 and cannot become the primary.
# verdict: docs nodeFails fails|unknown
apiVersion: mongodbcommunity.mongodb.com/v1
kind: MongoDBCommunity
metadata: {name: docs, namespace: data}
spec:
  type: ReplicaSet
  members: 3
  version: 8.0.4
  security: {authentication: {modes: [SCRAM]}}
  users: []
  memberConfig:
    - {votes: 1, priority: "1"}
    - {votes: 1, priority: "0"}
    - {votes: 1, priority: "0"}
  statefulSet:
    spec:
      template:
        spec:
          affinity:
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - labelSelector: {matchLabels: {app: docs-svc}}
                  topologyKey: kubernetes.io/hostname
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: docs, namespace: data}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app: docs-svc}}
