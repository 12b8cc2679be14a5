# Version 7.8 does not know node.roles.
# verdict: elasticsearch nodeFails unknown
# says: the server does not start: that setting came with version 7.9
bundle: survives/elasticsearch-sound.yaml
changes:
- from: "docker.elastic.co/elasticsearch/elasticsearch:8.17.4"
  to: "docker.elastic.co/elasticsearch/elasticsearch:7.8.1"
- from: "        - { name: cluster.name, value: search }\n"
  to: "        - { name: cluster.name, value: search }\n        - { name: node.roles, value: \"master,data\" }\n"
