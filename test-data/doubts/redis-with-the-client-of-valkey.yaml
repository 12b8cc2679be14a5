# The image has no valkey-cli.
# verdict: redis podReplaced unknown
# says: belongs to another image
bundle: ensembles/redis-sound.yaml
changes:
- from: "redis-cli ping"
  to: "valkey-cli ping"
