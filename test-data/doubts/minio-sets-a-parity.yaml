# The parity counts drives, so it does not say how many servers may fail.
# verdict: minio nodeFails unknown
# says: MINIO_STORAGE_CLASS_STANDARD is EC:1
bundle: survives/minio-sound.yaml
changes:
- from: "name: HOME, value: /tmp"
  to: "name: MINIO_STORAGE_CLASS_STANDARD, value: 'EC:1'"
