# The server refuses to start without the address of its API.
# verdict: vault nodeFails unknown
# says: the server needs the address of its API, and Quorate sees none
bundle: ensembles/vault-sound.yaml
changes:
- from: "        - { name: VAULT_API_ADDR, value: \"http://$(POD_NAME).vault:8200\" }\n"
  to: ""
