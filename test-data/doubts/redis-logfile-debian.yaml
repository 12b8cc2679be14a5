# Debian's logfile path is copied in; the folder does not exist and Redis exits.
# verdict: redis all unknown
# says: Quorate does not know this value of logfile, which may stop a member
bundle: ensembles/redis-sound.yaml
changes:
- from: "    appendonly yes\n"
  to: |2
        appendonly yes
        logfile /var/log/redis/redis-server.log
