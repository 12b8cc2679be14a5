# --dbpath names a subdirectory that nobody creates; mongod exits.
# verdict: mongodb all unknown
# says: --dbpath names a folder that a new volume lacks, and the server does not create it
bundle: ensembles/mongodb-sound.yaml
changes:
- from: "        args: [--replSet=rs0, --bind_ip_all]\n"
  to: "        args: [--replSet=rs0, --bind_ip_all, --dbpath=/data/db/rs0]\n"
