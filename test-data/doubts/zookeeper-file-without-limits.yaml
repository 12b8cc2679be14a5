# These two keys have no default.
# verdict: zookeeper nodeFails,drain,update unknown
# says: the file with the list of servers also needs initLimit and syncLimit
bundle: ensembles/zookeeper-sound.yaml
changes:
- from: "        - { name: data, mountPath: /data }\n"
  to: "        - { name: data, mountPath: /data }\n        - { name: config, mountPath: /conf/zoo.cfg, subPath: zoo.cfg }\n      volumes:\n      - { name: config, configMap: { name: zookeeper } }\n"
- from: "apiVersion: apps/v1\n"
  to: "apiVersion: v1\nkind: ConfigMap\nmetadata: { name: zookeeper }\ndata:\n  zoo.cfg: |\n    dataDir=/data\n    4lw.commands.whitelist=ruok\n    server.1=zookeeper-0.zookeeper:2888:3888;2181\n    server.2=zookeeper-1.zookeeper:2888:3888;2181\n    server.3=zookeeper-2.zookeeper:2888:3888;2181\n---\napiVersion: apps/v1\n"
