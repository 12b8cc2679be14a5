# runAsUser is dropped as the image is non-root; its user is a name, which runAsNonRoot cannot verify.
# verdict: kafka all unknown
# says: container "kafka" has runAsNonRoot without runAsUser, and the kubelet may refuse the user of its image
bundle: ensembles/kafka-sound.yaml
changes:
- from: "      securityContext: { runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000 }\n"
  to: "      securityContext: { runAsNonRoot: true, fsGroup: 1000 }\n"
