# Only a shell expands two dots.
# verdict: minio nodeFails,drain,update unknown
# says: the server does not expand the range
bundle: survives/minio-sound.yaml
changes:
- from: "{0...5}"
  to: "{0..5}"
