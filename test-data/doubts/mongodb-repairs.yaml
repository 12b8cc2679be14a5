# The server ends after the repair.
# verdict: mongodb nodeFails,podReplaced,drain,update unknown
# says: Quorate does not know the setting --repair
bundle: ensembles/mongodb-sound.yaml
changes:
- from: "--bind_ip_all]"
  to: "--bind_ip_all, --repair]"
