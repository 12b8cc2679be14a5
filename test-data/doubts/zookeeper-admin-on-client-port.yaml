# The Prometheus provider is put on port 2181; the client port cannot bind and the server exits.
# verdict: zookeeper all unknown
# says: metricsProvider.httpPort has port 2181, which the server also uses
bundle: ensembles/zookeeper-sound.yaml
changes:
- from: "        env:\n"
  to: |2
            env:
            - { name: ZOO_CFG_EXTRA, value: "metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider metricsProvider.httpPort=2181" }
