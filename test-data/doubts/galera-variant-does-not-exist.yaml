# The image cannot be pulled.
# verdict: galera podReplaced unknown
# says: no such variant
bundle: ensembles/galera-sound.yaml
changes:
- from: "mariadb:11.8"
  to: "mariadb:11.8-alpine"
