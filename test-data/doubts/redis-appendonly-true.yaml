# Appendonly true: only yes or no are accepted.
# verdict: redis all unknown
# says: Quorate does not know this value of appendonly, which may stop a member
bundle: ensembles/redis-sound.yaml
changes:
- from: "    appendonly yes\n"
  to: "    appendonly true\n"
