# The servers listen for each other only on loopback.
# verdict: vault nodeFails,podReplaced,drain,update unknown
# says: listener.cluster_address has only a loopback address, which no other pod reaches
bundle: ensembles/vault-sound.yaml
changes:
- from: "\"[::]:8201\""
  to: "\"127.0.0.1:8201\""
