# No node holds data.
# verdict: elasticsearch nodeFails unknown
# says: the cluster needs other nodes for its data
bundle: survives/elasticsearch-sound.yaml
changes:
- from: "docker.elastic.co/elasticsearch/elasticsearch:8.17.4"
  to: "docker.elastic.co/elasticsearch/elasticsearch:7.17.20"
- from: "        - { name: cluster.name, value: search }\n"
  to: "        - { name: cluster.name, value: search }\n        - { name: node.data, value: \"false\" }\n"
