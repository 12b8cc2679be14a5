# The override mounts an emptyDir at the data folder, in the place of the claim.
# verdict: queue podReplaced,fullRestart unknown
apiVersion: rabbitmq.com/v1beta1
kind: RabbitmqCluster
metadata:
  name: queue
spec:
  replicas: 3
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - labelSelector: {matchLabels: {app.kubernetes.io/name: queue}}
          topologyKey: kubernetes.io/hostname
  override:
    statefulSet:
      spec:
        template:
          spec:
            containers:
              - name: rabbitmq
                volumeMounts: [{name: fast, mountPath: /var/lib/rabbitmq/mnesia/}]
            volumes: [{name: fast, emptyDir: {}}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: queue}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app.kubernetes.io/name: queue}}
