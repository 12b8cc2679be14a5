# The server refuses reopen alone.
# verdict: mongodb podReplaced unknown
# says: must append to its log
bundle: ensembles/mongodb-sound.yaml
changes:
- from: "--bind_ip_all]"
  to: "--bind_ip_all, --logRotate=reopen]"
