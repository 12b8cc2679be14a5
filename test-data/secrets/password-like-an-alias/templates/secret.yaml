apiVersion: v1
kind: Secret
metadata: { name: own }
stringData:
  password: {{ .Values.password }}
