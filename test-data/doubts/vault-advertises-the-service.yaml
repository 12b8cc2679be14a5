# All servers advertise the same address.
# verdict: vault nodeFails,podReplaced,drain,update unknown
# says: VAULT_CLUSTER_ADDR is the same for all members
bundle: ensembles/vault-sound.yaml
changes:
- from: "https://$(POD_NAME).vault:8201"
  to: "https://vault:8201"
