# Both limits of a lease are shorter, and fit each other.
# verdict: vault nodeFails survives
bundle: ensembles/vault-sound.yaml
changes:
- from: "    disable_mlock = true\n"
  to: "    disable_mlock = true\n    default_lease_ttl = \"24h\"\n    max_lease_ttl = \"720h\"\n"
