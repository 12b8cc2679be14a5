# The tag is one of Bitnami's.
# verdict: zookeeper nodeFails,drain,update unknown
# says: the official image has no tag of this form
bundle: ensembles/zookeeper-sound.yaml
changes:
- from: "zookeeper:3.9.3"
  to: "zookeeper:3.9.3-debian-12-r21"
