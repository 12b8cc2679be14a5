# The two fixes together need a node for each of three members.
# changes: store.yaml
# says: fixed no-anti-affinity (needs 3 nodes
scope: stateful
