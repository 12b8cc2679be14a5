# runAsNonRoot without a user, and the image's user is root; the kubelet refuses.
# verdict: mongodb all unknown
# says: container "mongodb" has runAsNonRoot without runAsUser, and the kubelet may refuse the user of its image
bundle: ensembles/mongodb-sound.yaml
changes:
- from: "      securityContext: { runAsNonRoot: true, runAsUser: 999, fsGroup: 999 }\n"
  to: "      securityContext: { runAsNonRoot: true, fsGroup: 999 }\n"
