# The script of the image stops.
# verdict: galera podReplaced unknown
# says: second form of that password
bundle: ensembles/galera-sound.yaml
changes:
- from: "        - name: POD_NAME\n"
  to: "        - { name: MARIADB_ROOT_PASSWORD_HASH, value: example }\n        - name: POD_NAME\n"
