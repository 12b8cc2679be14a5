# Two entries of the list name the same pod.
# verdict: zookeeper nodeFails fails
# says: container "zookeeper" names 2 of 3 members in ZOO_SERVERS, without zookeeper-2
bundle: ensembles/zookeeper-sound.yaml
changes:
- from: "server.3=zookeeper-2"
  to: "server.3=zookeeper-1"
