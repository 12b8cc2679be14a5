# The flag came in 2021.
# verdict: minio nodeFails,drain,update unknown
# says: the server exits: this release has no console
bundle: survives/minio-sound.yaml
changes:
- from: "quay.io/minio/minio:RELEASE.2025-04-22T22-12-26Z"
  to: "quay.io/minio/minio:RELEASE.2021-04-22T15-44-28Z"
- from: "http://minio-{0...5}.minio.default.svc.cluster.local:9000/data"
  to: "http://minio-{0...5}.minio.default.svc.cluster.local:9000/data\n        - --console-address=:9001"
