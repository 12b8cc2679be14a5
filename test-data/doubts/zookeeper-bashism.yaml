# The id is cut with a bash substring, which sh (dash) refuses.
# verdict: zookeeper all unknown
# says: the command of container "zookeeper" has syntax of bash, but runs sh
bundle: ensembles/zookeeper-sound.yaml
changes:
- from: "        command: [sh, -c, \"export ZOO_MY_ID=$((${HOSTNAME##*-} + 1)); exec /docker-entrypoint.sh zkServer.sh start-foreground\"]\n"
  to: "        command: [sh, -c, \"export ZOO_MY_ID=$((${HOSTNAME: -1} + 1)); exec /docker-entrypoint.sh zkServer.sh start-foreground\"]\n"
