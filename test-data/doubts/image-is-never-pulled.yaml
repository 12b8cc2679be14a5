# A node without the image cannot start a member.
# verdict: etcd podReplaced,drain,update unknown
# says: with imagePullPolicy: Never, a pod starts only on a node that has the image
bundle: ensembles/etcd-sound.yaml
changes:
- from: "        ports:\n"
  to: |2
            imagePullPolicy: Never
            ports:
