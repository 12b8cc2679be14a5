# The image has only sh.
# verdict: redis podReplaced unknown
# says: has no bash
bundle: ensembles/redis-sound.yaml
changes:
- from: "image: redis:7.4\n        command: [sh, /config"
  to: "image: redis:7.4-alpine\n        command: [sh, /config"
- from: "[sh, /config/redis.sh]"
  to: "[bash, /config/redis.sh]"
