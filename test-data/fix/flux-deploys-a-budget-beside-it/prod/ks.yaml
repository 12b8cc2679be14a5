apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: zk, namespace: flux-system}
spec:
  path: ./apps
  sourceRef: {kind: GitRepository, name: flux-system}
