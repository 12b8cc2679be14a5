# Quorate reads the last eight sources of envFrom, and the first can hold any setting.
# verdict: etcd drain unknown
# says: more sources of configuration than Quorate reads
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
            - configMapRef: { name: more }
            env:
adds: |
  apiVersion: v1
  kind: ConfigMap
  metadata: { name: more }
  data: { TZ: UTC }
