# A sidecar that cannot write does no harm.
# verdict: kafka nodeFails,podReplaced,drain,update survives
bundle: ensembles/kafka-sound.yaml
changes:
- from: "      containers:\n"
  to: |2
          containers:
          - name: backup
            image: example.com/backup:1
            volumeMounts: [{ name: data, mountPath: /d, readOnly: true }]
