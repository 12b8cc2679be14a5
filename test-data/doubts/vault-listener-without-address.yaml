# The listener has its default address, which is loopback.
# verdict: vault nodeFails unknown
# says: Quorate sees no TCP listener with an address, so the others may not reach the server
bundle: ensembles/vault-sound.yaml
changes:
- from: "      address = \"[::]:8200\"\n"
  to: ""
