# No voter has a name until it is ready.
# verdict: kafka fullRestart unknown
# says: a pod has a name only after the readinessProbe passes, and its port may open only with a majority
bundle: ensembles/kafka-sound.yaml
changes:
- from: "  publishNotReadyAddresses: true\n"
  to: ""
