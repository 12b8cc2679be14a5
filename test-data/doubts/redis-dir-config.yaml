# Dir points at the read-only ConfigMap mount: the AOF cannot be made.
# verdict: redis all unknown
# says: dir names a folder that is read-only
bundle: ensembles/redis-sound.yaml
changes:
- from: "    dir /data\n"
  to: "    dir /config\n"
