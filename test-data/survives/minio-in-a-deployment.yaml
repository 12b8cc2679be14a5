# A server with a claim is a system, even if it has arguments and declares no port.
# verdict: objects nodeFails fails|unknown
apiVersion: apps/v1
kind: Deployment
metadata: { name: objects }
spec:
  strategy: { type: Recreate }
  selector: { matchLabels: { app: objects } }
  template:
    metadata: { labels: { app: objects } }
    spec:
      containers:
      - name: minio
        image: minio/minio
        args: [server, /data]
        volumeMounts: [{ name: data, mountPath: /data }]
      volumes: [{ name: data, persistentVolumeClaim: { claimName: objects } }]
