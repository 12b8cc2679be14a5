# The official image ignores these variables.
# verdict: minio nodeFails,drain,update unknown
# says: the servers run alone: only Bitnami's image reads that variable
bundle: survives/minio-sound.yaml
changes:
- from: "http://minio-{0...5}.minio.default.svc.cluster.local:9000/data"
  to: "/data"
- from: "        env:\n"
  to: "        env:\n        - { name: MINIO_DISTRIBUTED_MODE_ENABLED, value: \"yes\" }\n        - { name: MINIO_DISTRIBUTED_NODES, value: \"minio-{0...5}.minio.default.svc.cluster.local:9000/data\" }\n"
