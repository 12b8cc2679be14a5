# The enterprise edition does not start without a licence.
# verdict: consul nodeFails unknown
# says: the image needs a licence, and Quorate sees none
bundle: survives/consul-sound.yaml
changes:
- from: "hashicorp/consul:1.21.4"
  to: "hashicorp/consul-enterprise:1.21.4-ent"
