# The server takes no requests.
# verdict: vault nodeFails,podReplaced,drain,update unknown
# says: Quorate does not know the setting -recovery
bundle: ensembles/vault-sound.yaml
changes:
- from: "-config=/vault/config]"
  to: "-config=/vault/config, -recovery]"
