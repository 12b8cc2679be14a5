# A comment at the end of a line is read as arguments: Redis exits.
# verdict: redis all unknown
# says: Quorate does not know this value of min-replicas-to-write, which may stop a member
bundle: ensembles/redis-sound.yaml
changes:
- from: "    min-replicas-to-write 1\n"
  to: "    min-replicas-to-write 1 # keep one copy\n"
