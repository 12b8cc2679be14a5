# This image has other variables and another start script.
# verdict: zookeeper nodeFails,drain,update unknown
# says: the servers may run alone: Quorate knows only that the official image and Bitnami's read it
bundle: ensembles/zookeeper-sound.yaml
changes:
- from: "zookeeper:3.9.3"
  to: "confluentinc/cp-zookeeper:7.9.0"
