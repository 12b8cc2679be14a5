{{- range $name := list "proxy" "server" }}
{{- if (index $.Values $name).pdb.create }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $.Release.Name }}-{{ $name }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app: {{ $.Release.Name }}-{{ $name }} }
{{- end }}
{{- end }}
