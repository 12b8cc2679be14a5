# Without its budget, a drain stops the database.
# says: left blocks-drains
scope: stateful
