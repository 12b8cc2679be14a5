# The only port is switched off.
# verdict: redis podReplaced unknown
# says: listens on no port
bundle: ensembles/redis-sound.yaml
changes:
- from: "    appendonly yes\n"
  to: "    appendonly yes\n    port 0\n"
