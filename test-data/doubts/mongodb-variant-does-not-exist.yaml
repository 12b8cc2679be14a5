# The image cannot be pulled.
# verdict: mongodb podReplaced unknown
# says: has no such variant
bundle: ensembles/mongodb-sound.yaml
changes:
- from: "mongo:8.0"
  to: "mongo:8.0-alpine"
