{{- if eq (mod .Values.replicas 2) 0 }}
{{- fail "replicas must be an odd number" }}
{{- end }}
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- include "search.labels" . | nindent 4 }}
  ports:
  - name: http
    port: 9200
  - name: transport
    port: 9300
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ .Release.Name }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "search.labels" . | nindent 6 }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}
  labels:
    {{- include "search.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicas }}
  serviceName: {{ .Release.Name }}
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      {{- include "search.labels" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "search.labels" . | nindent 8 }}
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels:
                {{- include "search.labels" . | nindent 16 }}
      securityContext:
        runAsUser: 1000
        fsGroup: 1000
      initContainers:
      - name: plugins
        image: {{ .Values.image }}
        command: [bin/elasticsearch-plugin, install, --batch, analysis-icu]
        resources:
          {{- toYaml .Values.resources | nindent 10 }}
      containers:
      - name: elasticsearch
        image: {{ .Values.image }}
        env:
        - name: discovery.seed_hosts
          value: {{ .Release.Name }}
        - name: ES_JAVA_OPTS
          value: -Xms{{ .Values.heap }} -Xmx{{ .Values.heap }}
        ports:
        - name: http
          containerPort: 9200
        - name: transport
          containerPort: 9300
        readinessProbe:
          httpGet:
            path: /_cluster/health?local=true
            port: http
        livenessProbe:
          tcpSocket:
            port: transport
          failureThreshold: 6
        resources:
          {{- toYaml .Values.resources | nindent 10 }}
        volumeMounts:
        - name: data
          mountPath: /usr/share/elasticsearch/data
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 10Gi
