# The manifests do not show how many memory maps a node allows.
# verdict: elasticsearch nodeFails survives
# says: vm.max_map_count is high enough on each node
bundle: survives/elasticsearch-sound.yaml
changes:
- from: "        - { name: node.store.allow_mmap, value: \"false\" }\n"
  to: ""
