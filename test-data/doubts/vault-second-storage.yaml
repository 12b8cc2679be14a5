# A file storage block stays beside raft; only one is permitted.
# verdict: vault all unknown
# says: storage.path is set twice
bundle: ensembles/vault-sound.yaml
changes:
- from: "  vault.hcl: |\n"
  to: |2
      vault.hcl: |
        storage "file" { path = "/vault/file" }
