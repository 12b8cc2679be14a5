# The number alone is refused.
# verdict: minio podReplaced unknown
# says: the server takes only EC:0 to EC:8
bundle: survives/minio-sound.yaml
changes:
- from: "        env:\n"
  to: "        env:\n        - { name: MINIO_STORAGE_CLASS_STANDARD, value: \"2\" }\n"
