# There is no galera-0, so nobody bootstraps.
# verdict: galera all unknown
# says: --wsrep-cluster-address has the name galera-0.galera, but there is no such pod
bundle: ensembles/galera-sound.yaml
changes:
- from: "  podManagementPolicy: Parallel\n"
  to: |2
      podManagementPolicy: Parallel
      ordinals: {start: 1}
