# A container that ends keeps its pod from being ready.
# verdict: etcd drain,update unknown
# says: container "hello" seems to end
bundle: ensembles/etcd-sound.yaml
changes:
- from: "      containers:\n"
  to: |2
          containers:
          - name: hello
            image: busybox:1.37
            command: [sh, -c, "echo done"]
