# The id is cut with %% in place of ##: every member gets id 1.
# verdict: zookeeper all unknown
# says: ZOO_MY_ID takes the part of a name before the ordinal, which is the same in all pods
bundle: ensembles/zookeeper-sound.yaml
changes:
- from: "        command: [sh, -c, \"export ZOO_MY_ID=$((${HOSTNAME##*-} + 1)); exec /docker-entrypoint.sh zkServer.sh start-foreground\"]\n"
  to: "        command: [sh, -c, \"export ZOO_MY_ID=$((${HOSTNAME%%-*} + 1)); exec /docker-entrypoint.sh zkServer.sh start-foreground\"]\n"
