# The name of a release has its time.
# verdict: minio nodeFails,drain,update unknown
# says: the tag of the image is not the name of a release
bundle: survives/minio-sound.yaml
changes:
- from: "quay.io/minio/minio:RELEASE.2025-04-22T22-12-26Z"
  to: "quay.io/minio/minio:RELEASE.2025-04-22"
