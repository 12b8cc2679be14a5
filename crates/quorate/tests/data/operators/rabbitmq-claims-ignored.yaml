# With a storage of 0, the operator ignores the claims of the override.
apiVersion: rabbitmq.com/v1beta1
kind: RabbitmqCluster
metadata: {name: queue}
spec:
  replicas: 3
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - labelSelector: {matchLabels: {app.kubernetes.io/name: queue}}
          topologyKey: kubernetes.io/hostname
  persistence: {storage: "0"}
  override:
    statefulSet:
      spec:
        volumeClaimTemplates:
          - metadata: {name: persistence}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: queue}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app.kubernetes.io/name: queue}}
