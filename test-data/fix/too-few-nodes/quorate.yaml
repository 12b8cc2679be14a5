# Three members that are apart do not fit on two nodes.
# says: left no-anti-affinity: after the change, Kubernetes can place only 2 of 3
# says: fix: first provide 3 nodes
environments:
  "*": { nodes: 2 }
