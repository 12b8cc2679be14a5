# The pod template has no spread constraints, so the API server drops them.
apiVersion: operator.etcd.io/v1alpha1
kind: EtcdCluster
metadata: {name: store}
spec:
  size: 3
  version: v3.6.0
  storageSpec: {volumeSizeRequest: 1Gi}
  podTemplate:
    spec:
      topologySpreadConstraints:
        - {maxSkew: 1, minDomains: 3, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: store}}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: store}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app: store}}
