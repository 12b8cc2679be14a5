# The peers use TCP.
# verdict: etcd nodeFails,podReplaced,drain,update fails
# says: the NetworkPolicy etcd isolates the members, and no rule allows ingress from members on port 2380
bundle: ensembles/etcd-sound.yaml
adds: |
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: { name: etcd }
  spec:
    podSelector:
      matchLabels: { app.kubernetes.io/name: etcd }
    ingress:
    - ports: [{ port: 2379 }, { port: 2380, protocol: UDP }]
