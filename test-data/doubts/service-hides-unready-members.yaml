# Members that are not ready have no name.
# verdict: etcd fullRestart fails
# says: the Service hides the members of StatefulSet etcd until they are ready, but their readinessProbe needs the other members
bundle: ensembles/etcd-sound.yaml
changes:
- from: "  publishNotReadyAddresses: true\n"
  to: ""
