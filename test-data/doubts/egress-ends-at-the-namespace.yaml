# A new pod cannot reach the key for its seal.
# verdict: vault podReplaced,drain,update unknown
# says: the NetworkPolicy vault isolates the members, and no rule allows egress to the API server or a cloud
bundle: ensembles/vault-sound.yaml
changes:
- from: "      containers:\n"
  to: |2
          serviceAccountName: vault
          containers:
adds: |
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: { name: vault }
  spec:
    podSelector: {}
    policyTypes: [Egress]
    egress:
    - to: [{ podSelector: {} }]
    - ports: [{ port: 53, protocol: UDP }, { port: 53 }]
