# The two ways to found a cluster exclude each other.
# verdict: consul nodeFails unknown|fails
# says: the server refuses it beside bootstrap_expect
bundle: survives/consul-sound.yaml
changes:
- from: "        - agent\n"
  to: "        - agent\n        - -bootstrap\n"
