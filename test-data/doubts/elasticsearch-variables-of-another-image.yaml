# Bitnami's image has variables of its own.
# verdict: elasticsearch nodeFails unknown
# says: the nodes may not find each other: that variable is for the image of another vendor
bundle: survives/elasticsearch-sound.yaml
changes:
- from: "docker.elastic.co/elasticsearch/elasticsearch:8.17.4"
  to: "bitnami/elasticsearch:8.17.4"
