# The tags of this image have no v.
# verdict: nats nodeFails,drain,update unknown
# says: the image is not one of the server for Linux, or has no such tag
bundle: ensembles/nats-sound.yaml
changes:
- from: "nats:2.12-alpine"
  to: "nats:v2.12.1"
