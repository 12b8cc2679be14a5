# The kubelet kills a container whose postStart hook fails.
# verdict: mongodb podReplaced,drain,update unknown
# says: the postStart hook can fail
bundle: ensembles/mongodb-sound.yaml
changes:
- from: "        ports:\n"
  to: |2
            lifecycle:
              postStart:
                exec: { command: [sh, -c, "exit 1"] }
            ports:
