# Argo Events refuses two JetStream servers.
apiVersion: argoproj.io/v1alpha1
kind: EventBus
metadata: {name: default}
spec:
  jetstream:
    version: latest
    replicas: 2
    persistence: {volumeSize: 1Gi}
    affinity:
      podAntiAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector: {matchLabels: {eventbus-name: default}}
            topologyKey: kubernetes.io/hostname
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: bus}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {eventbus-name: default}}
