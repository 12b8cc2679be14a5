# Security is on by default, and needs TLS.
# verdict: elasticsearch nodeFails unknown
# says: since version 8 security is on by default, and Quorate sees no TLS between the nodes
bundle: survives/elasticsearch-sound.yaml
changes:
- from: "        - { name: xpack.security.enabled, value: \"false\" }\n"
  to: ""
