# The command names no configuration.
# verdict: vault nodeFails unknown
# says: the server seems to get no configuration
bundle: ensembles/vault-sound.yaml
changes:
- from: ", -config=/vault/config]"
  to: "]"
