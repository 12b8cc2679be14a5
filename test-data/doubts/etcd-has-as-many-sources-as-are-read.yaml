# Quorate reads all eight sources of envFrom.
# verdict: etcd drain survives
bundle: ensembles/etcd-sound.yaml
changes:
- from: "        env:\n"
  to: |2
            envFrom:
            - configMapRef: { name: more }
            - configMapRef: { name: more }
            - configMapRef: { name: more }
            - configMapRef: { name: more }
            - configMapRef: { name: more }
            - configMapRef: { name: more }
            - configMapRef: { name: more }
            - configMapRef: { name: more }
            env:
adds: |
  apiVersion: v1
  kind: ConfigMap
  metadata: { name: more }
  data: { TZ: UTC }
