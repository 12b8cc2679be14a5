# --logpath in a directory that does not exist; mongod exits.
# verdict: mongodb all unknown
# says: --logpath names a place in no volume, to which the server may be unable to write
bundle: ensembles/mongodb-sound.yaml
changes:
- from: "        args: [--replSet=rs0, --bind_ip_all]\n"
  to: "        args: [--replSet=rs0, --bind_ip_all, --logpath=/logs/mongod.log]\n"
