# TLS is on, but has no certificate.
# verdict: elasticsearch nodeFails unknown
# says: the server needs a certificate and its key between the nodes
bundle: survives/elasticsearch-sound.yaml
changes:
- from: "        - { name: cluster.name, value: search }\n"
  to: "        - { name: cluster.name, value: search }\n        - { name: xpack.security.transport.ssl.enabled, value: \"true\" }\n"
