# Nothing shows what this image does with the data.
# verdict: etcd podReplaced,drain,update unknown
# says: container "restore" runs a program that Quorate does not know, and can change the data in /var/lib/etcd/data
bundle: ensembles/etcd-sound.yaml
changes:
- from: "      containers:\n"
  to: |2
          initContainers:
          - name: restore
            image: example.com/restore:1
            volumeMounts: [{ name: data, mountPath: /var/lib/etcd }]
          containers:
