# OpenSearch refuses the settings of X-Pack.
# verdict: elasticsearch nodeFails unknown
# says: the server does not start: this image lacks that setting of Elasticsearch
bundle: survives/elasticsearch-sound.yaml
changes:
- from: "docker.elastic.co/elasticsearch/elasticsearch:8.17.4"
  to: "opensearchproject/opensearch:2.19.1"
- from: "/usr/share/elasticsearch/data"
  to: "/usr/share/opensearch/data"
