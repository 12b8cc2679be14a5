# The container lacks the capability to lock memory.
# verdict: vault nodeFails,podReplaced,drain,update unknown
# says: disable_mlock is false
bundle: ensembles/vault-sound.yaml
changes:
- from: "disable_mlock = true"
  to: "disable_mlock = false"
