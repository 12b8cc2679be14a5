# A deleted pod keeps its name until something removes the finalizer.
# verdict: etcd podReplaced,drain,update unknown
# says: a pod is replaced only after a controller has removed its finalizer
bundle: ensembles/etcd-sound.yaml
changes:
- from: "    metadata:\n      labels"
  to: "    metadata:\n      finalizers: [example.com/keep]\n      labels"
