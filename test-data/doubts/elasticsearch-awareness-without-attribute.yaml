# No node has the attribute, so no shard is allocated.
# verdict: elasticsearch nodeFails unknown
# says: nodes without that attribute get no shards
bundle: survives/elasticsearch-sound.yaml
changes:
- from: "        - { name: cluster.name, value: search }\n"
  to: "        - { name: cluster.name, value: search }\n        - { name: cluster.routing.allocation.awareness.attributes, value: \"zone\" }\n"
