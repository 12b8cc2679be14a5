# With remoteWrite, a ThanosRuler runs in stateless mode.
# never says: volumeClaimTemplate
apiVersion: monitoring.coreos.com/v1
kind: ThanosRuler
metadata: {name: main, namespace: monitoring}
spec:
  replicas: 2
  queryEndpoints: [thanos-query:9090]
  remoteWrite: [{url: "http://receive.monitoring.svc:19291/api/v1/receive"}]
