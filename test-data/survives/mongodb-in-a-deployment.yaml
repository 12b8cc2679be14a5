# Bitnami's chart runs a single MongoDB in a Deployment by default.
# verdict: documents fullRestart survives
apiVersion: apps/v1
kind: Deployment
metadata: { name: documents }
spec:
  strategy: { type: Recreate }
  selector: { matchLabels: { app: documents } }
  template:
    metadata: { labels: { app: documents } }
    spec:
      containers:
      - name: mongodb
        image: bitnami/mongodb:7.0
        env: [{ name: ALLOW_EMPTY_PASSWORD, value: "yes" }]
        volumeMounts: [{ name: data, mountPath: /bitnami/mongodb }]
      volumes: [{ name: data, persistentVolumeClaim: { claimName: documents } }]
