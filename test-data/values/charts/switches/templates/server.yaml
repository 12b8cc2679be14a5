apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}-server
spec:
  replicas: {{ .Values.server.members }}
  serviceName: {{ .Release.Name }}-server
  podManagementPolicy: Parallel
  selector:
    matchLabels: { app: {{ .Release.Name }}-server }
  template:
    metadata:
      labels: { app: {{ .Release.Name }}-server }
    spec:
      affinity:
        {{- if .Values.server.affinity }}
        {{- toYaml .Values.server.affinity | nindent 8 }}
        {{- else if eq .Values.server.podAntiAffinityPreset "hard" }}
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels: { app: {{ .Release.Name }}-server }
        {{- end }}
      topologySpreadConstraints: {{ toJson .Values.server.topologySpreadConstraints }}
      containers:
      - name: zookeeper
        image: zookeeper:3.9
        ports: [{ containerPort: 2181 }]
        {{- if .Values.server.readinessProbe.enabled }}
        readinessProbe: { tcpSocket: { port: 2181 } }
        {{- end }}
        volumeMounts: [{ name: data, mountPath: /data }, { name: data, mountPath: /datalog, subPath: log }]
  {{- if .Values.server.persistence.enabled }}
  volumeClaimTemplates:
  - metadata: { name: data }
    spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
  {{- else }}
      volumes: [{ name: data, emptyDir: {} }]
  {{- end }}
