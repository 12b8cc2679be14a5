{{- range $name := list "keeper" "store" }}
{{- $labels := dict "app" $name | toJson }}
{{- $port := eq $name "keeper" | ternary 2181 9000 }}
---
apiVersion: v1
kind: Service
metadata: { name: {{ $name }} }
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{ $labels }}
  ports: [{ name: other, port: 2888 }, { name: client, port: {{ $port }} }]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: {{ $name }} }
spec:
  maxUnavailable: 1
  selector: { matchLabels: {{ $labels }} }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: {{ $name }} }
spec:
  replicas: 3
  serviceName: {{ $name }}
  podManagementPolicy: {{ $.Values.policy }}
  selector: { matchLabels: {{ $labels }} }
  template:
    metadata: { labels: {{ $labels }} }
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: {{ $labels }} } }
      containers:
      - name: {{ $name }}
        volumeMounts: [{ name: data, mountPath: /data }, { name: data, mountPath: /datalog, subPath: log }]
        {{- if eq $name "store" }}
        image: minio/minio:latest
        ports: [{ name: metrics, containerPort: 2888 }, { containerPort: 9000 }]
        {{- else }}
        image: zookeeper:3.9
        ports: [{ containerPort: 2888 }, { containerPort: 2181 }]
        readinessProbe: { tcpSocket: { port: 2181 } }
        {{- if $.Values.customLivenessProbe }}
        livenessProbe: {{ toJson $.Values.customLivenessProbe }}
        {{- else if $.Values.livenessProbe.enabled }}
        livenessProbe: { exec: { command: [zkServer.sh, status] } }
        {{- end }}
        {{- end }}
  volumeClaimTemplates:
  - metadata: { name: data }
    spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
{{- end }}
