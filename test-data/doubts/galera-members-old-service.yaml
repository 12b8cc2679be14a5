# The member list names a Service that does not exist; only galera-0 runs.
# verdict: galera nodeFails,drain unknown
# says: --wsrep-cluster-address has the name galera-0.galera-headless, but the Service of the pods is galera
bundle: ensembles/galera-sound.yaml
changes:
- from: "    members=gcomm://galera-0.galera,galera-1.galera,galera-2.galera\n"
  to: "    members=gcomm://galera-0.galera-headless,galera-1.galera-headless,galera-2.galera-headless\n"
