# $follow is quoted as shellcheck advises: the arguments are wrong and Redis exits.
# verdict: redis all unknown
# says: the command of container "redis" passes several flags as one word
bundle: ensembles/redis-sound.yaml
changes:
- from: "    exec redis-server /config/redis.conf --replica-announce-ip $me $follow\n"
  to: "    exec redis-server /config/redis.conf --replica-announce-ip \"$me\" \"$follow\"\n"
