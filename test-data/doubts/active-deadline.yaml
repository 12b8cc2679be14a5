# The API server refuses activeDeadlineSeconds in a StatefulSet.
# verdict: etcd nodeFails,podReplaced,drain,update fails
# says: the API server refuses activeDeadlineSeconds in the template of this workload
bundle: ensembles/etcd-sound.yaml
changes:
- from: "      containers:\n"
  to: |2
          activeDeadlineSeconds: 3600
          containers:
