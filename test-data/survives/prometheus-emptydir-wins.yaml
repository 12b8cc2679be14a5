# spec.storage has an emptyDir and a volumeClaimTemplate. The operator takes the emptyDir.
# verdict: main fullRestart fails|unknown
apiVersion: monitoring.coreos.com/v1
kind: Prometheus
metadata: {name: main, namespace: monitoring}
spec:
  replicas: 2
  storage:
    emptyDir: {}
    volumeClaimTemplate:
      spec: {resources: {requests: {storage: 50Gi}}}
