# The official image has no such tag.
# verdict: vault nodeFails unknown
# says: the image may not exist: the repository `vault` ends with version 1.13
bundle: ensembles/vault-sound.yaml
changes:
- from: "hashicorp/vault:1.21.1"
  to: "vault:1.21.1"
