# The default of default_lease_ttl, 768h, is above the maximum.
# verdict: vault nodeFails unknown
# says: default_lease_ttl may be longer, and the server then does not start
bundle: ensembles/vault-sound.yaml
changes:
- from: "    disable_mlock = true\n"
  to: "    disable_mlock = true\n    max_lease_ttl = \"720h\"\n"
