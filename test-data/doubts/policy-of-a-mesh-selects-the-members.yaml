# A policy without rules denies all requests.
# verdict: etcd nodeFails,podReplaced,drain,update unknown
# says: Quorate does not read the AuthorizationPolicy etcd, which is about the members
bundle: ensembles/etcd-sound.yaml
adds: |
  apiVersion: security.istio.io/v1
  kind: AuthorizationPolicy
  metadata: { name: etcd }
  spec:
    selector:
      matchLabels: { app.kubernetes.io/name: etcd }
