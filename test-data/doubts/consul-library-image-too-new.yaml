# The official image has no such tag.
# verdict: consul nodeFails unknown
# says: the image may not exist: the repository `consul` ends with version 1.15
bundle: survives/consul-sound.yaml
changes:
- from: "hashicorp/consul:1.21.4"
  to: "consul:1.21.4"
