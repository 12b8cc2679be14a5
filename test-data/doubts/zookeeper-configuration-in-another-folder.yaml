# The server still reads /conf.
# verdict: zookeeper nodeFails,drain,update unknown
# says: the image writes its configuration into one folder, and the server reads another
bundle: ensembles/zookeeper-sound.yaml
changes:
- from: "        env:\n"
  to: "        env:\n        - { name: ZOO_CONF_DIR, value: \"/data\" }\n"
