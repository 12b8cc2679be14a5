# Nothing creates the user.
# verdict: redis podReplaced unknown
# says: user that may not exist
bundle: ensembles/redis-sound.yaml
changes:
- from: "    appendonly yes\n"
  to: "    appendonly yes\n    masteruser copy\n"
