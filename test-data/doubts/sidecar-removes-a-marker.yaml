# A file that only marks a state holds no data.
# verdict: kafka podReplaced,drain,update survives
bundle: ensembles/kafka-sound.yaml
changes:
- from: "      containers:\n"
  to: |2
          containers:
          - name: janitor
            image: busybox:1.37
            command: [sh, -c, "rm -f /d/logs/LOCK /d/logs/.ready; sleep infinity"]
            volumeMounts: [{ name: data, mountPath: /d }]
