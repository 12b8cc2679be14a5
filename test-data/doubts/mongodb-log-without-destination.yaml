# The path of the log needs the destination.
# verdict: mongodb podReplaced unknown
# says: destination of its log
bundle: ensembles/mongodb-sound.yaml
changes:
- from: "--bind_ip_all]"
  to: "--bind_ip_all, --config=/config/mongod.conf]"
- from: "        - { name: data, mountPath: /data/db }\n"
  to: "        - { name: data, mountPath: /data/db }\n        - { name: config, mountPath: /config }\n      volumes: [{ name: config, configMap: { name: mongodb } }]\n"
- from: "apiVersion: policy/v1\n"
  to: "apiVersion: v1\nkind: ConfigMap\nmetadata: { name: mongodb }\ndata:\n  mongod.conf: |\n    systemLog:\n      path: /data/db/mongod.log\n---\napiVersion: policy/v1\n"
