# A pod is ready only if all its containers are.
# verdict: mongodb drain,update unknown
# says: the readinessProbe of container "role" seems to pass only on the leader
bundle: ensembles/mongodb-sound.yaml
changes:
- from: "      containers:\n"
  to: |2
          containers:
          - name: role
            image: mongo:8.0
            command: [sleep, infinity]
            readinessProbe:
              exec: { command: [sh, -c, "mongosh --quiet --eval 'db.hello().isWritablePrimary' | grep true"] }
