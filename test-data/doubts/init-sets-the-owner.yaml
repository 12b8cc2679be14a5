# Changing the owner leaves the data as it is.
# verdict: etcd nodeFails,podReplaced,drain,update survives
bundle: ensembles/etcd-sound.yaml
changes:
- from: "      containers:\n"
  to: |2
          initContainers:
          - name: owner
            image: busybox:1.37
            command: [sh, -c, "mkdir -p /d/data && chown -R 1000 /d/data"]
            volumeMounts: [{ name: data, mountPath: /d }]
          containers:
