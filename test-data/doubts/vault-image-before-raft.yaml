# The version has no integrated storage.
# verdict: vault nodeFails unknown
# says: before version 1.4, integrated storage is absent or only a preview
bundle: ensembles/vault-sound.yaml
changes:
- from: "hashicorp/vault:1.21.1"
  to: "vault:1.1.5"
