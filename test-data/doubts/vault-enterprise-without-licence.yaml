# The enterprise edition does not start without a licence.
# verdict: vault nodeFails unknown
# says: the image needs a licence, and Quorate sees none
bundle: ensembles/vault-sound.yaml
changes:
- from: "hashicorp/vault:1.21.1"
  to: "hashicorp/vault-enterprise:1.21.1-ent"
