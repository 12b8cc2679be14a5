# Version 6 does not know the settings for discovery of version 7.
# verdict: elasticsearch nodeFails unknown
# says: the server does not start: that setting came with version 7
bundle: survives/elasticsearch-sound.yaml
changes:
- from: "docker.elastic.co/elasticsearch/elasticsearch:8.17.4"
  to: "docker.elastic.co/elasticsearch/elasticsearch:6.8.23"
