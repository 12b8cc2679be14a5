# The image looks for a program named server.
# verdict: minio nodeFails,drain,update unknown
# says: the container ends: Bitnami's image does not put minio before its arguments
bundle: survives/minio-sound.yaml
changes:
- from: "quay.io/minio/minio:RELEASE.2025-04-22T22-12-26Z"
  to: "bitnami/minio:2025.4.22"
