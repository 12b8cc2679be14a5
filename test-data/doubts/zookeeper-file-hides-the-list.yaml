# The mounted file has no servers.
# verdict: zookeeper nodeFails,drain,update unknown
# says: the servers may run alone: the image ignores the variable if zoo.cfg exists
bundle: ensembles/zookeeper-sound.yaml
changes:
- from: "        - { name: data, mountPath: /data }\n"
  to: "        - { name: data, mountPath: /data }\n        - { name: config, mountPath: /conf/zoo.cfg, subPath: zoo.cfg }\n      volumes:\n      - { name: config, configMap: { name: zookeeper } }\n"
- from: "apiVersion: apps/v1\n"
  to: "apiVersion: v1\nkind: ConfigMap\nmetadata: { name: zookeeper }\ndata:\n  zoo.cfg: |\n    dataDir=/data\n    4lw.commands.whitelist=ruok\n    clientPort=2181\n---\napiVersion: apps/v1\n"
