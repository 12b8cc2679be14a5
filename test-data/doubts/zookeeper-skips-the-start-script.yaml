# Nothing writes zoo.cfg.
# verdict: zookeeper nodeFails,drain,update unknown
# says: the server has no list of servers: only the start script of the image reads that variable
bundle: ensembles/zookeeper-sound.yaml
changes:
- from: "/docker-entrypoint.sh "
  to: ""
