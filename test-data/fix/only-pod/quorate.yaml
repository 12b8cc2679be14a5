# With maxUnavailable: 1, the budget of a single pod protects nothing.
# says: left blocks-drains: the change lets drains stop the only pod
scope: stateful
