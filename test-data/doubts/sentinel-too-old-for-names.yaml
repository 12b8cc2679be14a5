# Sentinel takes host names from version 6.2 on.
# verdict: redis podReplaced unknown
# says: older than the setting
bundle: ensembles/redis-sound.yaml
changes:
- from: "image: redis:7.4\n        command: [sh, -c, cp"
  to: "image: redis:6.0\n        command: [sh, -c, cp"
