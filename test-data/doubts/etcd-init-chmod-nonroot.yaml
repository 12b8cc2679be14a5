# An init container runs chmod 700 on the root-owned mount point as user 1000; EPERM, no pod starts.
# verdict: etcd all unknown
# says: container "perms" runs chmod on a volume that belongs to root
bundle: ensembles/etcd-sound.yaml
changes:
- from: "      securityContext: { runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000 }\n"
  to: |2
          securityContext: { runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000 }
          initContainers:
          - name: perms
            image: busybox:1.36
            command: [chmod, '700', /var/lib/etcd]
            volumeMounts:
            - { name: data, mountPath: /var/lib/etcd }
