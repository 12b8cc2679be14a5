# The first pod has no other member to join.
# verdict: galera podReplaced,drain,update unknown
# says: --wsrep-cluster-address names only 1 of 3 pods
bundle: ensembles/galera-sound.yaml
changes:
- from: "members=gcomm://galera-0.galera,galera-1.galera,galera-2.galera"
  to: "members=gcomm://galera-0.galera"
