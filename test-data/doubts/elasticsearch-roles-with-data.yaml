# The nodes are masters and hold data.
# verdict: elasticsearch nodeFails survives
bundle: survives/elasticsearch-sound.yaml
changes:
- from: "        - { name: cluster.name, value: search }\n"
  to: "        - { name: cluster.name, value: search }\n        - { name: node.roles, value: \"master,data,ingest\" }\n"
