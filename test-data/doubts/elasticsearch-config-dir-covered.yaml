# A ConfigMap covers the whole config folder; jvm.options is gone.
# verdict: elasticsearch all unknown
# says: a ConfigMap covers the folder of /usr/share/elasticsearch/config/jvm.options, and lacks that file
bundle: survives/elasticsearch-sound.yaml
changes:
- from: "        volumeMounts:\n"
  to: |2
            volumeMounts:
            - {name: config, mountPath: /usr/share/elasticsearch/config}
- from: "        - { name: data, mountPath: /usr/share/elasticsearch/data }\n"
  to: |2
            - { name: data, mountPath: /usr/share/elasticsearch/data }
          volumes:
          - {name: config, configMap: {name: es}}
adds: |
  apiVersion: v1
  kind: ConfigMap
  metadata: {name: es}
  data: {elasticsearch.yml: 'cluster.name: search'}
