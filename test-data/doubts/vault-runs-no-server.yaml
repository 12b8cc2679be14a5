# The command starts an agent.
# verdict: vault nodeFails unknown
# says: it starts no server
bundle: ensembles/vault-sound.yaml
changes:
- from: "[vault, server"
  to: "[vault, agent"
