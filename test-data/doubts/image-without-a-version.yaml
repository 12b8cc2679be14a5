# A new pod can skip a major version.
# verdict: mongodb podReplaced,drain,update unknown
# says: the image has no version
bundle: ensembles/mongodb-sound.yaml
changes:
- from: "mongo:8.0"
  to: "mongo:latest"
