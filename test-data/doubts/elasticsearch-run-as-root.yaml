# Elasticsearch refuses to run as root.
# verdict: elasticsearch all unknown
# says: container "elasticsearch" runs as root, which the server refuses
bundle: survives/elasticsearch-sound.yaml
changes:
- from: "      securityContext: { runAsUser: 1000, fsGroup: 1000 }\n"
  to: "      securityContext: { runAsUser: 0, fsGroup: 1000 }\n"
