# No server starts in so little memory.
# verdict: mongodb nodeFails,podReplaced,drain,update unknown
# says: container "mongodb" has so little or so much memory that it may not start
bundle: ensembles/mongodb-sound.yaml
changes:
- from: "cpu: 500m, memory: 2Gi"
  to: "cpu: 500m, memory: 16Mi"
- from: "limits: { memory: 2Gi }"
  to: "limits: { memory: 16Mi }"
