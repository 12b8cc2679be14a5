# Each pod is a server of its own.
# verdict: galera podReplaced unknown
# says: needs both wsrep_on
bundle: ensembles/galera-sound.yaml
changes:
- from: "--wsrep-on=ON "
  to: ""
