# The start script reads a variable that is not set.
# verdict: galera podReplaced unknown
# says: logs in without the password
bundle: ensembles/galera-sound.yaml
changes:
- from: "name: MARIADB_ROOT_PASSWORD"
  to: "name: MYSQL_ROOT_PASSWORD"
