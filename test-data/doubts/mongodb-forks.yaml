# The container ends when the server detaches.
# verdict: mongodb nodeFails,podReplaced,drain,update unknown
# says: Quorate does not know this value of --fork
bundle: ensembles/mongodb-sound.yaml
changes:
- from: "--bind_ip_all]"
  to: "--bind_ip_all, --fork, --logpath=/tmp/log]"
