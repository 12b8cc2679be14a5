# A standalone server is one member, and nothing votes.
# verdict: notes fullRestart survives
# never says: whether its members vote
apiVersion: mongodb.com/v1
kind: MongoDB
metadata: {name: notes}
spec: {type: Standalone, version: 8.0.0}
