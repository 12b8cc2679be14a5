# The script of the probe lacks the option.
# verdict: galera podReplaced unknown
# says: may lack that file or option
bundle: ensembles/galera-sound.yaml
changes:
- from: "mariadb:11.8"
  to: "mariadb:10.3"
