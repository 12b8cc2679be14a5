# A majority of two groups is both, and each needs all its servers.
system: zookeeper
bundle: ensembles/zookeeper-sound.yaml
setting: zookeeper/votes/group
changes:
- from: "        env:\n"
  to: "        env:\n        - { name: ZOO_CFG_EXTRA, value: \"group.1=1:2 group.2=3\" }\n"
