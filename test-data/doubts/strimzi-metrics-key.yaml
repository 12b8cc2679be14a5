# metricsConfig names a key that the bundled ConfigMap lacks: reconciliation fails and no pod is made.
# verdict: controllers all unknown
# says: the ConfigMap kafka-metrics lacks the key kafka-metrics-config.yml, without which no pod starts
bundle: survives/strimzi-sound.yaml
changes:
- from: "    version: 4.0.0\n"
  to: |2
        version: 4.0.0
        metricsConfig:
          type: jmxPrometheusExporter
          valueFrom:
            configMapKeyRef: { name: kafka-metrics, key: kafka-metrics-config.yml }
adds: |
  apiVersion: v1
  kind: ConfigMap
  metadata:
    name: kafka-metrics
  data:
    kafka-metrics-config.yaml: "lowercaseOutputName: true"
