# Raft needs the cluster port.
# verdict: vault nodeFails,podReplaced,drain,update unknown
# says: Quorate does not know this value of disable_clustering
bundle: ensembles/vault-sound.yaml
changes:
- from: "    disable_mlock = true\n"
  to: |2
        disable_mlock = true
        disable_clustering = true
