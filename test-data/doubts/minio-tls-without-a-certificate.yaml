# The addresses use TLS, and nothing gives a certificate.
# verdict: minio nodeFails,drain,update unknown
# says: the server exits without a certificate
bundle: survives/minio-sound.yaml
changes:
- from: "http://minio"
  to: "https://minio"
