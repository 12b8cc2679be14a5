# defaultMode 644 is decimal, above 0777; the pods are refused.
# verdict: redis all fails
# says: the API server refuses the mode 644, which is decimal
bundle: ensembles/redis-sound.yaml
changes:
- from: "        configMap: {name: redis}\n"
  to: "        configMap: {name: redis, defaultMode: 644}\n"
