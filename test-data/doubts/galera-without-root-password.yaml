# The script of the image stops.
# verdict: galera podReplaced unknown
# says: finds no password for root
bundle: ensembles/galera-sound.yaml
changes:
- from: "        - name: MARIADB_ROOT_PASSWORD\n          valueFrom: { secretKeyRef: { name: galera, key: root-password } }\n"
  to: ""
