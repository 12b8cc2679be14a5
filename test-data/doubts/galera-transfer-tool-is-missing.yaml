# The image has no such tool.
# verdict: galera nodeFails,podReplaced,drain,update unknown
# says: --wsrep-sst-method is xtrabackup-v2
bundle: ensembles/galera-sound.yaml
changes:
- from: "=mariabackup"
  to: "=xtrabackup-v2"
