# A setting for TLS needs the switch.
# verdict: elasticsearch nodeFails unknown
# says: the server may refuse it without xpack.security.http.ssl.enabled
bundle: survives/elasticsearch-sound.yaml
changes:
- from: "        - { name: cluster.name, value: search }\n"
  to: "        - { name: cluster.name, value: search }\n        - { name: xpack.security.http.ssl.verification_mode, value: \"certificate\" }\n"
