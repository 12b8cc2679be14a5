# The console is put on :9000 to need one port only; the server refuses equal ports.
# verdict: minio all unknown
# says: --console-address is :9000, so the console has the port of the API, and the server does not start
bundle: survives/minio-sound.yaml
changes:
- from: "        - server\n"
  to: |2
            - server
            - --console-address=:9000
