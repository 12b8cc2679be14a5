# A flag and its value are one argument; mongod does not know the option.
# verdict: mongodb all unknown
# says: the command of container "mongodb" has a flag and its value in one item
bundle: ensembles/mongodb-sound.yaml
changes:
- from: "        args: [--replSet=rs0, --bind_ip_all]\n"
  to: "        args: [\"--replSet rs0\", --bind_ip_all]\n"
