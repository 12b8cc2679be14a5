# Sentinel ends if its file is read-only.
# verdict: redis nodeFails,podReplaced,drain,update unknown
# says: the server must write to /config/sentinel.conf, but the files of a ConfigMap are read-only
bundle: ensembles/redis-sound.yaml
changes:
- from: "cp -n /config/sentinel.conf /data/; exec redis-sentinel /data/sentinel.conf"
  to: "exec redis-sentinel /config/sentinel.conf"
