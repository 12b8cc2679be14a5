# The primary datacenter is not in the manifests.
# verdict: consul nodeFails unknown
# says: the servers may depend on another datacenter
bundle: survives/consul-sound.yaml
changes:
- from: "    server = true\n"
  to: "    server = true\n    primary_datacenter = \"dc2\"\n"
