# The headless Service is in another namespace; members have no names.
# verdict: mongodb all unknown
# says: the Service mongodb is in another namespace, so the pods have no names
bundle: ensembles/mongodb-sound.yaml
changes:
- from: |
    kind: Service
    metadata:
  to: |
    kind: Service
    metadata:
      namespace: databases
