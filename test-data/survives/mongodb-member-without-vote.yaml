# Three MongoDB members, one with votes: 0. Only two vote, so the loss of either stops writes.
# verdict: docs nodeFails,drain,update fails|unknown
# finding: error too-few-members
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
    - {votes: 1, priority: "1"}
    - {votes: 0, priority: "0"}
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
