# The script of the image takes no flags.
# verdict: mongodb podReplaced unknown
# says: expects variables
bundle: ensembles/mongodb-sound.yaml
changes:
- from: "mongo:8.0"
  to: "bitnami/mongodb:8.0"
