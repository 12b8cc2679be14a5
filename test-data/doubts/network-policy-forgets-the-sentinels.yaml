# The Sentinels cannot reach each other.
# verdict: redis nodeFails unknown
# says: the NetworkPolicy redis isolates the members, and no rule allows ingress from members on port 26379
bundle: ensembles/redis-sound.yaml
adds: |
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: { name: redis }
  spec:
    podSelector:
      matchLabels: { app.kubernetes.io/name: redis }
    ingress:
    - ports: [{ port: 6379 }]
