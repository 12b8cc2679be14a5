# The script of the image cannot write its configuration.
# verdict: kafka nodeFails,podReplaced,drain,update unknown
# says: /opt/kafka/config is read-only
bundle: ensembles/kafka-sound.yaml
changes:
- from: "        ports:\n"
  to: |2
            securityContext: { readOnlyRootFilesystem: true }
            ports:
