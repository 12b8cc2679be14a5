# The probes get --tls while mongod is plain; never ready, and liveness kills all members again and again.
# verdict: mongodb all unknown
# says: the readinessProbe uses TLS, but no setting gives it to the server
bundle: ensembles/mongodb-sound.yaml
changes:
- from: |2
            readinessProbe:
              exec: { command: [mongosh, --quiet, --eval, "db.adminCommand('ping')"] }
  to: |2
            readinessProbe:
              exec: { command: [mongosh, --tls, --quiet, --eval, "db.adminCommand('ping')"] }
- from: |2
            livenessProbe:
              exec: { command: [mongosh, --quiet, --eval, "db.adminCommand('ping')"] }
  to: |2
            livenessProbe:
              exec: { command: [mongosh, --tls, --quiet, --eval, "db.adminCommand('ping')"] }
