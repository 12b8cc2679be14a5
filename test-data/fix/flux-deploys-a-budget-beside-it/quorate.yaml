# Flux deploys the directory above the given path, and that has the PodDisruptionBudget already.
# arguments: apps/base --only missing-budget
# says: 0 fixed
scope: stateful
