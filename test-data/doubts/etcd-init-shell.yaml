# An init container runs sh in the etcd image, which has no shell; no pod starts.
# verdict: etcd all unknown
# says: the container runs `sh -c mkdir -p /var/lib/etcd/data`, so the command can fail: the official image has no shell
bundle: ensembles/etcd-sound.yaml
changes:
- from: "      securityContext: { runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000 }\n"
  to: |2
          securityContext: { runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000 }
          initContainers:
          - name: prepare
            image: quay.io/coreos/etcd:v3.6.4
            command: [sh, -c, mkdir -p /var/lib/etcd/data]
            volumeMounts:
            - { name: data, mountPath: /var/lib/etcd }
