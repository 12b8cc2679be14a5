# Five members, three of them vote, and the budget allows two evictions. Two voters can be evicted together.
# verdict: docs drain fails
# finding: error may-lose-quorum
# says: only 3 members vote
apiVersion: mongodbcommunity.mongodb.com/v1
kind: MongoDBCommunity
metadata: {name: docs, namespace: data}
spec:
  type: ReplicaSet
  members: 5
  version: 8.0.4
  security: {authentication: {modes: [SCRAM]}}
  users: []
  memberConfig:
    - {votes: 1, priority: "1"}
    - {votes: 1, priority: "1"}
    - {votes: 1, priority: "1"}
    - {votes: 0, priority: "0"}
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
  maxUnavailable: 2
  selector: {matchLabels: {app: docs-svc}}
