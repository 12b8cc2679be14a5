# The only port is switched off.
# verdict: redis podReplaced unknown
# says: listens on no port
bundle: ensembles/redis-sound.yaml
changes:
- from: "    port 26379\n"
  to: "    port 0\n"
