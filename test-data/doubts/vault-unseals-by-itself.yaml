# The key is in the sealed system.
# verdict: vault nodeFails,podReplaced,drain,update unknown
# says: seal.address names the system itself, which cannot answer after a full stop
bundle: ensembles/vault-sound.yaml
changes:
- from: "    disable_mlock = true\n"
  to: |2
        disable_mlock = true
        seal "transit" { address = "http://vault:8200" }
