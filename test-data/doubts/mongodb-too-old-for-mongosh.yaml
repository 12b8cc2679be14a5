# The probes run a shell that the image lacks.
# verdict: mongodb podReplaced unknown
# says: only the shell mongo
bundle: ensembles/mongodb-sound.yaml
changes:
- from: "mongo:8.0"
  to: "mongo:4.4"
