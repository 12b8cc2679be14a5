# The storage has no path.
# verdict: vault nodeFails unknown
# says: the server needs a path for its data, and Quorate sees none
bundle: ensembles/vault-sound.yaml
changes:
- from: "      path = \"/vault/data\"\n"
  to: ""
