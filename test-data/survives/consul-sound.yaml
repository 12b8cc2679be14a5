# Three Consul servers in three zones.
# verdict: consul all survives
apiVersion: v1
kind: Service
metadata:
  name: consul
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app.kubernetes.io/name: consul }
  ports:
  - { name: http, port: 8500 }
  - { name: server, port: 8300 }
  - { name: serf-tcp, port: 8301 }
  - { name: serf-udp, port: 8301, protocol: UDP }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: consul
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app.kubernetes.io/name: consul }
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: consul
data:
  server.hcl: |
    server = true
    datacenter = "dc1"
    bootstrap_expect = 3
    data_dir = "/consul/data"
    client_addr = "0.0.0.0"
    leave_on_terminate = false
    retry_join = ["consul-0.consul", "consul-1.consul", "consul-2.consul"]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: consul
spec:
  replicas: 3
  serviceName: consul
  podManagementPolicy: Parallel
  selector:
    matchLabels: { app.kubernetes.io/name: consul }
  template:
    metadata:
      labels: { app.kubernetes.io/name: consul }
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels: { app.kubernetes.io/name: consul }
      topologySpreadConstraints:
      - topologyKey: topology.kubernetes.io/zone
        maxSkew: 1
        minDomains: 3
        whenUnsatisfiable: DoNotSchedule
        labelSelector:
          matchLabels: { app.kubernetes.io/name: consul }
      securityContext: { runAsNonRoot: true, runAsUser: 100, fsGroup: 1000 }
      containers:
      - name: consul
        image: hashicorp/consul:1.21.4
        command:
        - consul
        - agent
        - -config-file=/etc/consul/server.hcl
        - -node=$(POD_NAME)
        - -advertise=$(POD_IP)
        ports:
        - { name: http, containerPort: 8500 }
        - { name: server, containerPort: 8300 }
        - { name: serf-tcp, containerPort: 8301 }
        - { name: serf-udp, containerPort: 8301, protocol: UDP }
        env:
        - name: POD_NAME
          valueFrom: { fieldRef: { fieldPath: metadata.name } }
        - name: POD_IP
          valueFrom: { fieldRef: { fieldPath: status.podIP } }
        readinessProbe:
          exec: { command: [sh, -c, "curl -s http://127.0.0.1:8500/v1/status/leader | grep -E '\".+\"'"] }
          timeoutSeconds: 5
        resources:
          requests: { cpu: 500m, memory: 1Gi }
          limits: { memory: 1Gi }
        volumeMounts:
        - { name: data, mountPath: /consul/data }
        - { name: config, mountPath: /etc/consul }
      volumes:
      - { name: config, configMap: { name: consul } }
  volumeClaimTemplates:
  - metadata: { name: data }
    spec:
      accessModes: [ReadWriteOnce]
      resources: { requests: { storage: 10Gi } }
