# The server exits.
# verdict: minio nodeFails,drain,update unknown
# says: the server needs both the user and the password
bundle: survives/minio-sound.yaml
changes:
- from: "        - name: MINIO_ROOT_PASSWORD\n          valueFrom: { secretKeyRef: { name: minio, key: password } }\n"
  to: ""
