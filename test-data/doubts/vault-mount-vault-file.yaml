# The claim is at /vault/file; /vault/data does not exist and Raft cannot open its file.
# verdict: vault all fails|unknown
# says: storage.path names a folder in no volume, which the user may be unable to create
bundle: ensembles/vault-sound.yaml
changes:
- from: "        - { name: data, mountPath: /vault/data }\n"
  to: "        - { name: data, mountPath: /vault/file }\n"
