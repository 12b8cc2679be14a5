# A chown init container runs as user 1000 and fails on the root-owned volume.
# verdict: zookeeper all unknown
# says: container "chown" runs chown, which needs root with the capability CHOWN
bundle: ensembles/zookeeper-sound.yaml
changes:
- from: "      securityContext: { runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000 }\n"
  to: |2
          securityContext: { runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000 }
          initContainers:
          - {name: chown, image: 'busybox:1.37', command: [sh, -c, 'chown -R 1000:1000 /data'], volumeMounts: [{name: data, mountPath: /data}]}
