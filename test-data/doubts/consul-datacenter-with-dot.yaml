# The name of a datacenter must have no dot.
# verdict: consul nodeFails unknown
# says: the server may refuse the name
bundle: survives/consul-sound.yaml
changes:
- from: "\"dc1\""
  to: "\"eu.west\""
