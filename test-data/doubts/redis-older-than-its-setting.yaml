# The directive came with version 7.
# verdict: redis podReplaced unknown
# says: older than the setting
bundle: ensembles/redis-sound.yaml
changes:
- from: "    appendonly yes\n"
  to: "    appendonly yes\n    shutdown-timeout 20\n"
- from: "image: redis:7.4\n        command: [sh, /config"
  to: "image: redis:6.2\n        command: [sh, /config"
