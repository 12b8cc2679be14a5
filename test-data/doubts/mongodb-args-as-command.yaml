# The flags are given as command, so the first flag is run as a program.
# verdict: mongodb all unknown
# says: the command of container "mongodb" starts no program of MongoDB replica set that Quorate knows
bundle: ensembles/mongodb-sound.yaml
changes:
- from: "        args: [--replSet=rs0, --bind_ip_all]\n"
  to: "        command: [--replSet=rs0, --bind_ip_all]\n"
