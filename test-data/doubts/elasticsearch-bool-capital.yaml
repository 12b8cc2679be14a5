# False with a capital is no boolean: nodes exit.
# verdict: elasticsearch all unknown
# says: node.store.allow_mmap has a capital letter, which the server may refuse
bundle: survives/elasticsearch-sound.yaml
changes:
- from: "        - { name: node.store.allow_mmap, value: \"false\" }\n"
  to: "        - { name: node.store.allow_mmap, value: \"False\" }\n"
