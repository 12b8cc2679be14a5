# Quorate does not read this configuration, so it does not know that the nodes find each other.
# verdict: queue nodeFails unknown
# says: does not read spec.rabbitmq.additionalConfig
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
  rabbitmq: {additionalConfig: cluster_formation.peer_discovery_backend = dns}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: queue}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app.kubernetes.io/name: queue}}
