# After a full stop, no server is ready, so the Service names none that another could join.
# verdict: consul fullRestart unknown
# says: a pod has a name only after the readinessProbe passes
apiVersion: v1
kind: Service
metadata: { name: consul }
spec:
  clusterIP: None
  selector: { app: consul }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: consul }
spec:
  replicas: 3
  serviceName: consul
  podManagementPolicy: Parallel
  selector:
    matchLabels: { app: consul }
  template:
    metadata:
      labels: { app: consul }
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels: { app: consul }
      containers:
      - name: consul
        image: hashicorp/consul:1.21.4
        command: [consul, agent, -server, -config-dir=/consul/config, -config-file=/consul/config/extra.json]
        ports: [{ name: http, containerPort: 8500 }]
        readinessProbe:
          exec: { command: [sh, -c, "curl http://127.0.0.1:8500/v1/status/leader | grep -E '\".+\"'"] }
        volumeMounts:
        - { name: data, mountPath: /consul/data }
        - { name: config, mountPath: /consul/config }
      volumes:
      - { name: config, configMap: { name: consul } }
  volumeClaimTemplates:
  - metadata: { name: data }
    spec:
      accessModes: [ReadWriteOnce]
      resources: { requests: { storage: 10Gi } }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: consul }
data:
  extra.json: "{}"
  server.json: |
    { "retry_join": ["consul"], "bootstrap_expect": 3 }
