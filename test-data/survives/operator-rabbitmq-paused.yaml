# The operator applies no change while it is paused.
# verdict: queue update unknown
# says: pauseReconciliation
apiVersion: rabbitmq.com/v1beta1
kind: RabbitmqCluster
metadata:
  name: queue
  labels: {rabbitmq.com/pauseReconciliation: "true"}
spec:
  replicas: 3
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - labelSelector: {matchLabels: {app.kubernetes.io/name: queue}}
          topologyKey: kubernetes.io/hostname
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: queue}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app.kubernetes.io/name: queue}}
