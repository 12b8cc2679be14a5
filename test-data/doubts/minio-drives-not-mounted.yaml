# Two drives for each server are named, /data1 and /data2, but only /data is mounted.
# verdict: minio all unknown
# says: the command names the folder /data1, which is deleted with the pod
bundle: survives/minio-sound.yaml
changes:
- from: "        - http://minio-{0...5}.minio.default.svc.cluster.local:9000/data\n"
  to: "        - http://minio-{0...5}.minio.default.svc.cluster.local:9000/data{1...2}\n"
