# No standby, client or operator reaches an instance.
# verdict: orders podReplaced,fullRestart unknown
# says: no rule allows ingress from members
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: { name: orders }
spec:
  instances: 3
  storage: { size: 20Gi }
  affinity: { podAntiAffinityType: required }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: deny }
spec:
  podSelector: {}
  policyTypes: [Ingress]
