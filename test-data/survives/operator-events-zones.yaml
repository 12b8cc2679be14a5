# A bus has no spread constraints, so the advice about zones is a term.
# verdict: default nodeFails survives
# never says: minDomains
# says: topologyKey: topology.kubernetes.io/zone
apiVersion: argoproj.io/v1alpha1
kind: EventBus
metadata: {name: default}
spec:
  jetstream:
    version: latest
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
