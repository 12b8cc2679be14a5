# No writable tmp, logs or keystore.
# verdict: elasticsearch all unknown
# says: /tmp is read-only, so the server cannot write its temporary files
bundle: survives/elasticsearch-sound.yaml
changes:
- from: "      - name: elasticsearch\n"
  to: |2
          - name: elasticsearch
            securityContext: {readOnlyRootFilesystem: true}
