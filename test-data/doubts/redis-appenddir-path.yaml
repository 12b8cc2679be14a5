# Appenddirname is given a path, which Redis refuses.
# verdict: redis all unknown
# says: Quorate does not know this value of appenddirname, which may stop a member
bundle: ensembles/redis-sound.yaml
changes:
- from: "    appendonly yes\n"
  to: |2
        appendonly yes
        appenddirname /data/aof
