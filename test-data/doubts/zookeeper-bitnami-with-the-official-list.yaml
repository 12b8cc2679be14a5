# The start script refuses these entries.
# verdict: zookeeper nodeFails,drain,update unknown
# says: the server does not start: that is meant for the official image, and not for Bitnami's
bundle: ensembles/zookeeper-sound.yaml
changes:
- from: "zookeeper:3.9.3"
  to: "bitnami/zookeeper:3.9.3"
- from: "export ZOO_MY_ID=$((${HOSTNAME##*-} + 1)); exec /docker-entrypoint.sh zkServer.sh start-foreground"
  to: "export ZOO_SERVER_ID=$((${HOSTNAME##*-} + 1)); exec /entrypoint.sh /run.sh"
- from: "        env:\n"
  to: "        env:\n        - { name: ALLOW_ANONYMOUS_LOGIN, value: \"yes\" }\n"
