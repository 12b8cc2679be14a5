# The members do not replicate.
# verdict: galera nodeFails,podReplaced,drain,update unknown
# says: Quorate does not know this value of --wsrep-on
bundle: ensembles/galera-sound.yaml
changes:
- from: "--wsrep-on=ON"
  to: "--wsrep-on=OFF"
