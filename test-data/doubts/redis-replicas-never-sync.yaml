# A loss of power loses writes.
# verdict: redis fullRestart unknown
# says: Quorate does not know this value of appendfsync
bundle: ensembles/redis-sound.yaml
changes:
- from: "    appendonly yes\n"
  to: |2
        appendonly yes
        appendfsync no
