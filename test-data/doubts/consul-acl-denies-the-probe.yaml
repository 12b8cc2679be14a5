# The probe has no token.
# verdict: consul nodeFails unknown
# says: the ACLs may deny the request
bundle: survives/consul-sound.yaml
changes:
- from: "    server = true\n"
  to: "    server = true\n    acl {\n      enabled = true\n      default_policy = \"deny\"\n    }\n"
- from: "[sh, -c, \"curl -s http://127.0.0.1:8500/v1/status/leader | grep -E '\\\".+\\\"'\"]"
  to: "[consul, operator, raft, list-peers]"
