# Elasticsearch refuses the settings of the security plugin of OpenSearch.
# verdict: elasticsearch nodeFails unknown
# says: the server does not start: only OpenSearch has that setting
bundle: survives/elasticsearch-sound.yaml
changes:
- from: "        - { name: cluster.name, value: search }\n"
  to: "        - { name: cluster.name, value: search }\n        - { name: plugins.security.disabled, value: \"true\" }\n"
