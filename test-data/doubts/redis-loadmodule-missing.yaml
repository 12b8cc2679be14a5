# Loadmodule names a module that redis:7.4 does not ship.
# verdict: redis all unknown
# says: Quorate does not know this value of loadmodule, which may stop a member
bundle: ensembles/redis-sound.yaml
changes:
- from: "    appendonly yes\n"
  to: |2
        appendonly yes
        loadmodule /opt/redis-stack/lib/rejson.so
