# The scripts are mounted elsewhere than the command says.
# verdict: galera all unknown
# says: the command of container "galera" starts no program of MariaDB and MySQL with Galera that Quorate knows
bundle: ensembles/galera-sound.yaml
changes:
- from: "        - { name: scripts, mountPath: /scripts }\n"
  to: "        - { name: scripts, mountPath: /opt/scripts }\n"
