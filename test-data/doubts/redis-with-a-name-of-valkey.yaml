# Redis does not know this directive.
# verdict: redis podReplaced unknown
# says: only newer versions of Valkey
bundle: ensembles/redis-sound.yaml
changes:
- from: "    appendonly yes\n"
  to: "    appendonly yes\n    dual-channel-replication-enabled yes\n"
