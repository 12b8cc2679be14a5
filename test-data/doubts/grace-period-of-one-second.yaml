# A failed node stops a pod at once anyway.
# verdict: mongodb nodeFails survives
bundle: ensembles/mongodb-sound.yaml
changes:
- from: "      containers:\n"
  to: |2
          terminationGracePeriodSeconds: 1
          containers:
