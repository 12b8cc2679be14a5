# The image has neither mariadbd nor Galera.
# verdict: galera podReplaced unknown
# says: may have no Galera
bundle: ensembles/galera-sound.yaml
changes:
- from: "mariadb:11.8"
  to: "mysql:8.4"
