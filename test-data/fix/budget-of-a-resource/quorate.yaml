# The budget was meant for the pods of the operator, so it gets their selector, and no second one is added.
# says: fixed budget-selects-nothing
# says: 1 fixed
# changes: queue.yaml
levels: { no-anti-affinity: "off" }
