# The licence comes from a Secret.
# verdict: vault nodeFails survives
bundle: ensembles/vault-sound.yaml
changes:
- from: "hashicorp/vault:1.21.1"
  to: "hashicorp/vault-enterprise:1.21.1-ent"
- from: "        env:\n"
  to: "        env:\n        - name: VAULT_LICENSE\n          valueFrom: { secretKeyRef: { name: licence, key: licence } }\n"
