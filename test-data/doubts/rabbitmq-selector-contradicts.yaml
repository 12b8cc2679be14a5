# nodeSelector asks for amd64 and node affinity for arm64: no node fits.
# verdict: rabbitmq all unknown
# says: the node affinity contradicts the nodeSelector, so no node fits
bundle: ensembles/rabbitmq-sound.yaml
changes:
- from: "      affinity:\n"
  to: |2
          affinity:
            nodeAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                nodeSelectorTerms: [{ matchExpressions: [{ key: kubernetes.io/arch, operator: In, values: [arm64] }] }]
- from: "      securityContext: { runAsNonRoot: true, runAsUser: 999, fsGroup: 999, fsGroupChangePolicy: OnRootMismatch }\n"
  to: |2
          securityContext: { runAsNonRoot: true, runAsUser: 999, fsGroup: 999, fsGroupChangePolicy: OnRootMismatch }
          nodeSelector: { kubernetes.io/arch: amd64 }
