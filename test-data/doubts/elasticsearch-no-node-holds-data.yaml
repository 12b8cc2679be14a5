# All nodes are dedicated masters.
# verdict: elasticsearch nodeFails unknown
# says: the cluster needs other nodes for its data
bundle: survives/elasticsearch-sound.yaml
changes:
- from: "        - { name: cluster.name, value: search }\n"
  to: "        - { name: cluster.name, value: search }\n        - { name: node.roles, value: \"master\" }\n"
