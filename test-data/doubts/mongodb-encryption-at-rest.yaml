# Encryption at rest is switched on, but the community image does not know --enableEncryption; mongod exits.
# verdict: mongodb all unknown
# says: --kmipServerName may be the same in all pods
bundle: ensembles/mongodb-sound.yaml
changes:
- from: "        args: [--replSet=rs0, --bind_ip_all]\n"
  to: "        args: [--replSet=rs0, --bind_ip_all, --enableEncryption, --kmipServerName=kmip]\n"
