apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}
spec:
  replicas: 3
  serviceName: {{ .Release.Name }}
  podManagementPolicy: Parallel
  selector:
    matchLabels: { app: {{ .Release.Name }} }
  template:
    metadata:
      labels: { app: {{ .Release.Name }} }
    spec:
      affinity: {{ tpl .Values.affinity . | nindent 8 }}
      containers:
      - name: zookeeper
        image: zookeeper:3.9
        readinessProbe: { tcpSocket: { port: 2181 } }
        volumeMounts: [{ name: data, mountPath: /data }, { name: data, mountPath: /datalog, subPath: log }]
  volumeClaimTemplates:
  - metadata: { name: data }
    spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
