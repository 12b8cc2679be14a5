# The script is run directly, but ConfigMap files have mode 0644.
# verdict: galera all unknown
# says: container "galera" runs /scripts/start.sh, which its volume does not make executable
bundle: ensembles/galera-sound.yaml
changes:
- from: "        command: [bash, /scripts/start.sh]\n"
  to: "        command: [/scripts/start.sh]\n"
