# Only the console can have a path.
# verdict: minio nodeFails,drain,update unknown
# says: the server exits: that address must have no path
bundle: survives/minio-sound.yaml
changes:
- from: "        env:\n"
  to: "        env:\n        - { name: MINIO_SERVER_URL, value: \"https://example.com/minio\" }\n"
