# The liveness command lacks -c: sh finds no such script, so every server is killed again and again.
# verdict: redis all unknown
# says: container "redis" runs sh, which does not read the other words as one script
bundle: ensembles/redis-sound.yaml
changes:
- from: "        - {name: redis, containerPort: 6379}\n"
  to: |2
            - {name: redis, containerPort: 6379}
            livenessProbe:
              exec:
                command: [sh, redis-cli ping]
