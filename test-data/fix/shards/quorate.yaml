# Each shard needs a budget. One finding creates all.
# says: fixed missing-budget
# says: nothing left
# changes: database.yaml
scope: stateful
