# An erasure set of this release has 4 to 16 drives.
# verdict: minio nodeFails,drain,update unknown
# says: this release needs at least 4 drives
bundle: survives/minio-sound.yaml
changes:
- from: "0...5"
  to: "0...2"
- from: "replicas: 6"
  to: "replicas: 3"
- from: "quay.io/minio/minio:RELEASE.2025-04-22T22-12-26Z"
  to: "minio/minio:RELEASE.2021-10-13T00-23-17Z"
