# The initial masters are DNS names, but the nodes have the names of their pods.
# verdict: elasticsearch nodeFails unknown
# says: the initial masters seem to be addresses, not the names of the nodes
bundle: survives/elasticsearch-sound.yaml
changes:
- from: "\"elasticsearch-0,elasticsearch-1,elasticsearch-2\""
  to: "\"elasticsearch-0.elasticsearch,elasticsearch-1.elasticsearch,elasticsearch-2.elasticsearch\""
