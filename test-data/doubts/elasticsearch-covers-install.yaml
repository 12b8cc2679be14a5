# The claim covers the whole installation.
# verdict: elasticsearch all unknown
# says: a volume hides /usr/share/elasticsearch, where the image has files of the server
bundle: survives/elasticsearch-sound.yaml
changes:
- from: "        - { name: data, mountPath: /usr/share/elasticsearch/data }\n"
  to: "        - { name: data, mountPath: /usr/share/elasticsearch }\n"
