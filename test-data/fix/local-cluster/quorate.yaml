# The folder names a tool whose clusters have one node.
# says: the change needs 3 nodes, and minikube has one
scope: stateful
