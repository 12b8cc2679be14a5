# The command lacks its first word.
# verdict: consul nodeFails unknown
# says: it starts no agent
bundle: survives/consul-sound.yaml
changes:
- from: "        - agent\n"
  to: ""
