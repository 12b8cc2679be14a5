# postStart runs etcdctl auth enable, which fails with no root user: the container is killed at each start.
# verdict: etcd all unknown
# says: the postStart hook runs `etcdctl auth enable`, and Quorate does not know the effect
bundle: ensembles/etcd-sound.yaml
changes:
- from: "          limits: { memory: 1Gi }\n"
  to: |2
              limits: { memory: 1Gi }
            lifecycle:
              postStart:
                exec: { command: [etcdctl, auth, enable] }
