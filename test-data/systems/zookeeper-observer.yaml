# One of three servers does not vote, so the other two need each other.
system: zookeeper
bundle: ensembles/zookeeper-sound.yaml
setting: zookeeper/votes/observer
changes:
- from: "zookeeper-2.zookeeper:2888:3888;"
  to: "zookeeper-2.zookeeper:2888:3888:observer;"
