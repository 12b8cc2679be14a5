# The container lacks the capability to lock memory.
# verdict: vault nodeFails,podReplaced,drain,update unknown
# says: the configuration has `storage "raft" {`
bundle: ensembles/vault-sound.yaml
changes:
- from: "    disable_mlock = true\n"
  to: ""
