# The primary hands over before it stops.
# verdict: mongodb nodeFails,podReplaced,drain,update survives
bundle: ensembles/mongodb-sound.yaml
changes:
- from: "        ports:\n"
  to: |2
            lifecycle:
              preStop:
                exec: { command: [sh, -c, "mongosh --eval 'rs.stepDown()' || true"] }
            ports:
