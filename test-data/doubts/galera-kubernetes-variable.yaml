# The script uses Kubernetes' $(POD_NAME), which the shell runs as a command: the node address is .galera and no member can join.
# verdict: galera nodeFails,podReplaced unknown
# says: the command of container "galera" runs a script with $(NAME), which its shell takes for a command
bundle: ensembles/galera-sound.yaml
changes:
- from: "      --wsrep-cluster-address=$members --wsrep-node-address=$POD_NAME.galera \\\n"
  to: "      --wsrep-cluster-address=$members --wsrep-node-address=$(POD_NAME).galera \\\n"
