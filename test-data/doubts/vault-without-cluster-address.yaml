# The server refuses to start without a cluster address.
# verdict: vault nodeFails unknown
# says: integrated storage needs a cluster address, and Quorate sees none
bundle: ensembles/vault-sound.yaml
changes:
- from: "        - { name: VAULT_CLUSTER_ADDR, value: \"https://$(POD_NAME).vault:8201\" }\n"
  to: ""
