# The first server outweighs the other two.
system: zookeeper
bundle: ensembles/zookeeper-sound.yaml
setting: zookeeper/votes/weight
member: 0
changes:
- from: "        env:\n"
  to: "        env:\n        - { name: ZOO_CFG_EXTRA, value: \"group.1=1:2:3 weight.1=3 weight.2=1 weight.3=1\" }\n"
