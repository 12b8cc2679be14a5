# The server writes only to its volume.
# verdict: etcd nodeFails,podReplaced,drain,update survives
bundle: ensembles/etcd-sound.yaml
changes:
- from: "        ports:\n"
  to: |2
            securityContext: { readOnlyRootFilesystem: true }
            ports:
