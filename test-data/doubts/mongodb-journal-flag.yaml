# --journal was removed in 6.1; mongod 8.0 exits at the unknown option.
# verdict: mongodb all unknown
# says: Quorate does not know the setting --journal, which may stop a member
bundle: ensembles/mongodb-sound.yaml
changes:
- from: "        args: [--replSet=rs0, --bind_ip_all]\n"
  to: "        args: [--replSet=rs0, --bind_ip_all, --journal]\n"
