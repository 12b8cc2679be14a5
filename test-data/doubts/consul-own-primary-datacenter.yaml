# The datacenter is its own primary.
# verdict: consul nodeFails survives
bundle: survives/consul-sound.yaml
changes:
- from: "    server = true\n"
  to: "    server = true\n    primary_datacenter = \"dc1\"\n"
