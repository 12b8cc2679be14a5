# The kubelet kills a container whose postStart hook fails.
# verdict: etcd podReplaced,drain,update unknown
# says: the postStart hook runs `sh -c exit 1`
bundle: ensembles/etcd-sound.yaml
changes:
- from: "        ports:\n"
  to: |2
            lifecycle:
              postStart:
                exec: { command: [sh, -c, "exit 1"] }
            ports:
