# Kubernetes starts no shell, so it looks for a program with spaces in its name.
# verdict: etcd podReplaced unknown
# says: the preStop hook runs `/bin/leave --now`
bundle: ensembles/etcd-sound.yaml
changes:
- from: "        env:\n"
  to: "        lifecycle: { preStop: { exec: { command: [/bin/leave --now] } } }\n        env:\n"
