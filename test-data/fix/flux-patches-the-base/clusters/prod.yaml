apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: zk, namespace: flux-system}
spec:
  path: ./base
  sourceRef: {kind: GitRepository, name: flux-system}
  patches:
  - target: {kind: PodDisruptionBudget}
    patch: |
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: zk}
      spec: {minAvailable: 2}
