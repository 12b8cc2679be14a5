# Two data members and an arbiter. The operator changes both StatefulSets in one pass, so a change of the pod template restarts a data member and the arbiter together.
# verdict: docs update fails|unknown
apiVersion: mongodbcommunity.mongodb.com/v1
kind: MongoDBCommunity
metadata: {name: docs, namespace: data}
spec:
  type: ReplicaSet
  members: 2
  arbiters: 1
  version: 8.0.4
  security: {authentication: {modes: [SCRAM]}}
  users: []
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
