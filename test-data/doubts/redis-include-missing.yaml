# Include names a file that the ConfigMap lacks.
# verdict: redis all unknown
# says: include names a file that its ConfigMap does not have
bundle: ensembles/redis-sound.yaml
changes:
- from: "    appendonly yes\n"
  to: |2
        appendonly yes
        include /config/overrides.conf
