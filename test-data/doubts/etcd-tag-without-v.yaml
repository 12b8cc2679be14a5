# The tags of this repository begin with v.
# verdict: etcd nodeFails,drain,update unknown
# says: the tag of the image is not the name of a release, and may be missing or old
bundle: ensembles/etcd-sound.yaml
changes:
- from: "quay.io/coreos/etcd:v3.6.4"
  to: "quay.io/coreos/etcd:3.6.4"
