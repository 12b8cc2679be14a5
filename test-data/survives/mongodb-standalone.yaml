# A single server is judged like any other.
# verdict: docs fullRestart survives
# says: 1 member
apiVersion: mongodb.com/v1
kind: MongoDB
metadata: {name: docs}
spec:
  type: Standalone
  version: 8.0.4
