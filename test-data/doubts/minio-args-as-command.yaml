# Args renamed to command; there is no program named server.
# verdict: minio all unknown
# says: the command of container "minio" starts no program of MinIO with several servers that Quorate knows
bundle: survives/minio-sound.yaml
changes:
- from: "        args:\n"
  to: "        command:\n"
