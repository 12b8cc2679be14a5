# A helper without restartPolicy: Always keeps the server from starting.
# verdict: etcd nodeFails,podReplaced,drain,update unknown
# says: init container "logs" does not seem to end, and the server starts only after it
bundle: ensembles/etcd-sound.yaml
changes:
- from: "      containers:\n"
  to: |2
          initContainers:
          - name: logs
            image: busybox:1.37
            command: [sh, -c, "tail -f /dev/null"]
          containers:
