# One file can be enough to lose the identity of a member.
# verdict: kafka podReplaced,drain,update unknown
# says: can delete data
bundle: ensembles/kafka-sound.yaml
changes:
- from: "      containers:\n"
  to: |2
          containers:
          - name: janitor
            image: busybox:1.37
            command: [sh, -c, "rm -f /d/logs/meta.properties; sleep infinity"]
            volumeMounts: [{ name: data, mountPath: /d }]
