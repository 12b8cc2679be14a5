# The script of the image cannot write its configuration.
# verdict: zookeeper nodeFails,podReplaced,drain,update unknown
# says: /conf is read-only
bundle: ensembles/zookeeper-sound.yaml
changes:
- from: "        ports:\n"
  to: |2
            securityContext: { readOnlyRootFilesystem: true }
            ports:
