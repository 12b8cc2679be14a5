# The log goes to a file without a name.
# verdict: mongodb podReplaced unknown
# says: needs the path of its log
bundle: ensembles/mongodb-sound.yaml
changes:
- from: "--bind_ip_all]"
  to: "--bind_ip_all, --config=/config/mongod.conf]"
- from: "        - { name: data, mountPath: /data/db }\n"
  to: "        - { name: data, mountPath: /data/db }\n        - { name: config, mountPath: /config }\n      volumes: [{ name: config, configMap: { name: mongodb } }]\n"
- from: "apiVersion: policy/v1\n"
  to: "apiVersion: v1\nkind: ConfigMap\nmetadata: { name: mongodb }\ndata:\n  mongod.conf: |\n    systemLog:\n      destination: file\n---\napiVersion: policy/v1\n"
