# An entry of /etc/hosts fixes the address of a member.
# verdict: etcd podReplaced,drain,update unknown
# says: hostAliases fixes the address of etcd-0.etcd, but a new pod gets another one
bundle: ensembles/etcd-sound.yaml
changes:
- from: "      containers:\n"
  to: |2
          hostAliases: [{ ip: 10.0.0.7, hostnames: [etcd-0.etcd] }]
          containers:
