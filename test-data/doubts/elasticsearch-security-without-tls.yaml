# A check at the start demands TLS if security is on.
# verdict: elasticsearch nodeFails unknown
# says: the server needs TLS between the nodes to start
bundle: survives/elasticsearch-sound.yaml
changes:
- from: "        - { name: xpack.security.enabled, value: \"false\" }\n"
  to: "        - { name: xpack.security.enabled, value: \"true\" }\n"
