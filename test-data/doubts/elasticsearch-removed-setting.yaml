# Version 8 refuses the settings of Zen discovery.
# verdict: elasticsearch nodeFails unknown
# says: the server does not start: version 8 has removed that setting
bundle: survives/elasticsearch-sound.yaml
changes:
- from: "        - { name: cluster.name, value: search }\n"
  to: "        - { name: cluster.name, value: search }\n        - { name: discovery.zen.minimum_master_nodes, value: \"2\" }\n"
