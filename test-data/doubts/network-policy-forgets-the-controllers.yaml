# The controllers cannot reach each other.
# verdict: kafka nodeFails,podReplaced,drain,update unknown
# says: the NetworkPolicy kafka isolates the members, and no rule allows ingress from members on port 9093
bundle: ensembles/kafka-sound.yaml
adds: |
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: { name: kafka }
  spec:
    podSelector:
      matchLabels: { app.kubernetes.io/name: kafka }
    ingress:
    - ports: [{ port: 9092 }]
