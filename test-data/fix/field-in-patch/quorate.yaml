# The patch sets the wrong limit, and the base is right.
# says: fixed blocks-drains
# changes: overlays/prod/budget.yaml
scope: stateful
