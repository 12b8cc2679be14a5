# A new cluster elects no first master.
# verdict: elasticsearch nodeFails unknown
# says: Quorate sees no initial masters, without which a new cluster does not form
bundle: survives/elasticsearch-sound.yaml
changes:
- from: "        - { name: cluster.initial_master_nodes, value: \"elasticsearch-0,elasticsearch-1,elasticsearch-2\" }\n"
  to: ""
