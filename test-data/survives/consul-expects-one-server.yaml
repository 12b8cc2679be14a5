# Each of three servers elects itself.
# verdict: consul nodeFails unknown|fails
apiVersion: v1
kind: Service
metadata: { name: consul }
spec:
  clusterIP: None
  publishNotReadyAddresses: true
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
    { "retry_join": ["consul"], "bootstrap_expect": 1 }
