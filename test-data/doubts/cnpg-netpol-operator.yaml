# A policy admits only 5432; the operator cannot read the status on 8000 and never builds the standbys.
# verdict: pg all unknown
# says: the NetworkPolicy pg isolates the members, and no rule allows ingress from the operator
bundle: survives/cnpg-sound.yaml
adds: |
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: pg
  spec:
    podSelector:
      matchLabels: { cnpg.io/cluster: pg }
    policyTypes: [Ingress]
    ingress:
    - ports:
      - { port: 5432 }
