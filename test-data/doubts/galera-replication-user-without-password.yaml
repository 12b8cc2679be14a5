# The script of the image stops.
# verdict: galera podReplaced unknown
# says: password of that user
bundle: ensembles/galera-sound.yaml
changes:
- from: "        - name: POD_NAME\n"
  to: "        - { name: MARIADB_REPLICATION_USER, value: example }\n        - name: POD_NAME\n"
