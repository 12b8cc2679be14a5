# The old and the new way to set roles exclude each other.
# verdict: elasticsearch nodeFails unknown
# says: the server refuses it beside node.roles
bundle: survives/elasticsearch-sound.yaml
changes:
- from: "docker.elastic.co/elasticsearch/elasticsearch:8.17.4"
  to: "docker.elastic.co/elasticsearch/elasticsearch:7.17.20"
- from: "        - { name: cluster.name, value: search }\n"
  to: "        - { name: cluster.name, value: search }\n        - { name: node.roles, value: \"master,data\" }\n        - { name: node.master, value: \"true\" }\n"
