# No shell replaces the variable.
# verdict: etcd nodeFails,podReplaced,drain,update unknown
# says: --name refers to POD_NAME as a shell does, but no shell reads it
bundle: ensembles/etcd-sound.yaml
changes:
- from: "--name=$(POD_NAME)"
  to: "--name=${POD_NAME}"
