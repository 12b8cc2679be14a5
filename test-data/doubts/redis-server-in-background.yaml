# The server is put in the background and the script ends.
# verdict: redis all unknown
# says: the start script ends with a command in the background, so the container ends
bundle: ensembles/redis-sound.yaml
changes:
- from: "    exec redis-server /config/redis.conf --replica-announce-ip $me $follow\n"
  to: "    redis-server /config/redis.conf --replica-announce-ip $me $follow &\n"
