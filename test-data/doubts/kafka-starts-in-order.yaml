# The first pod waits for a majority.
# verdict: kafka fullRestart unknown
# says: the next pod starts only after the readinessProbe passes, and its port may open only with a majority
bundle: ensembles/kafka-sound.yaml
changes:
- from: "podManagementPolicy: Parallel"
  to: "podManagementPolicy: OrderedReady"
