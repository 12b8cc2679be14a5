# The block compressor lz4 is not among none, snappy, zlib and zstd: mongod exits.
# verdict: mongodb all unknown
# says: Quorate does not know this value of --wiredTigerCollectionBlockCompressor, which may stop a member
bundle: ensembles/mongodb-sound.yaml
changes:
- from: "        args: [--replSet=rs0, --bind_ip_all]\n"
  to: "        args: [--replSet=rs0, --bind_ip_all, --wiredTigerCollectionBlockCompressor=lz4]\n"
