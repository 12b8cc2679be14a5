# The shell needs longer to start.
# verdict: mongodb drain,update unknown
# says: the readinessProbe of container "mongodb" has one second for a program that often needs longer to start
bundle: ensembles/mongodb-sound.yaml
changes:
- from: "          timeoutSeconds: 10\n        livenessProbe"
  to: "        livenessProbe"
