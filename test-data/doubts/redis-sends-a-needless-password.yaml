# The master has no password, so AUTH fails.
# verdict: redis podReplaced unknown
# says: that its master refuses
bundle: ensembles/redis-sound.yaml
changes:
- from: "    appendonly yes\n"
  to: "    appendonly yes\n    masterauth example\n"
