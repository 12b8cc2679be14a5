# Six drives allow a parity of 3.
# verdict: minio podReplaced unknown
# says: the server exits unless it has twice as many drives in a set
bundle: survives/minio-sound.yaml
changes:
- from: "        env:\n"
  to: "        env:\n        - { name: MINIO_STORAGE_CLASS_STANDARD, value: \"EC:4\" }\n"
