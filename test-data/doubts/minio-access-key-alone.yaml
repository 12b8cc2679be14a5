# The older variables also come as a pair.
# verdict: minio nodeFails,drain,update unknown
# says: the server needs both the access key and the secret key
bundle: survives/minio-sound.yaml
changes:
- from: "MINIO_ROOT_USER"
  to: "MINIO_ACCESS_KEY"
- from: "        - name: MINIO_ROOT_PASSWORD\n          valueFrom: { secretKeyRef: { name: minio, key: password } }\n"
  to: ""
