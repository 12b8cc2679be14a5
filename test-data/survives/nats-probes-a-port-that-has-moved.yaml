# The server no longer listens on the port of its probes.
# verdict: nats all unknown
apiVersion: v1
kind: Service
metadata:
  name: nats
  labels: { app.kubernetes.io/name: nats }
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app.kubernetes.io/name: nats }
  ports:
  - { name: client, port: 4222 }
  - { name: cluster, port: 6222 }
  - { name: monitor, port: 8222 }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: nats
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app.kubernetes.io/name: nats }
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: nats
data:
  nats.conf: |
    server_name: $POD_NAME
    http: 8223
    jetstream { store_dir: /data }
    cluster {
      name: nats
      port: 6222
      routes: [nats://nats-0.nats:6222, nats://nats-1.nats:6222, nats://nats-2.nats:6222]
    }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: nats
  labels: { app.kubernetes.io/name: nats }
spec:
  replicas: 3
  serviceName: nats
  podManagementPolicy: Parallel
  selector:
    matchLabels: { app.kubernetes.io/name: nats }
  template:
    metadata:
      labels: { app.kubernetes.io/name: nats }
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels: { app.kubernetes.io/name: nats }
      securityContext: { runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000 }
      containers:
      - name: nats
        image: nats:2.12-alpine
        ports:
        - { name: client, containerPort: 4222 }
        - { name: cluster, containerPort: 6222 }
        - { name: monitor, containerPort: 8222 }
        args: [--config, /etc/nats/nats.conf]
        env:
        - name: POD_NAME
          valueFrom: { fieldRef: { fieldPath: metadata.name } }
        startupProbe:
          httpGet: { path: /healthz, port: monitor }
          failureThreshold: 90
        readinessProbe:
          httpGet: { path: "/healthz?js-server-only=true", port: monitor }
        livenessProbe:
          httpGet: { path: "/healthz?js-enabled-only=true", port: monitor }
          periodSeconds: 30
        resources:
          requests: { cpu: 500m, memory: 1Gi }
          limits: { memory: 1Gi }
        volumeMounts:
        - { name: nats-js, mountPath: /data }
        - { name: config, mountPath: /etc/nats }
      volumes:
      - { name: config, configMap: { name: nats } }
  volumeClaimTemplates:
  - metadata: { name: nats-js }
    spec:
      accessModes: [ReadWriteOnce]
      resources: { requests: { storage: 10Gi } }
