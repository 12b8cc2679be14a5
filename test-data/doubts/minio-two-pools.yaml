# Each pool of three tolerates one server.
# verdict: minio nodeFails,drain,update unknown
# says: each pool has a quorum of its own, which Quorate does not count
bundle: survives/minio-sound.yaml
changes:
- from: "http://minio-{0...5}.minio.default.svc.cluster.local:9000/data"
  to: "http://minio-{0...2}.minio.default.svc.cluster.local:9000/data\n        - http://minio-{3...5}.minio.default.svc.cluster.local:9000/data"
