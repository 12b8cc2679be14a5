# The pod declares os windows with a Linux security context: pods are refused.
# verdict: zookeeper all unknown
# says: the pods are for Windows, on which their images may not run
bundle: ensembles/zookeeper-sound.yaml
changes:
- from: "      securityContext: { runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000 }\n"
  to: |2
          securityContext: { runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000 }
          os: { name: windows }
