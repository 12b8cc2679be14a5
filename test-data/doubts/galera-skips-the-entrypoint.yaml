# Nothing creates the system tables.
# verdict: galera podReplaced unknown
# says: without the script of the image
bundle: ensembles/galera-sound.yaml
changes:
- from: "[bash, /scripts/start.sh]"
  to: "[mariadbd, --wsrep-on=ON, --wsrep-provider=/usr/lib/libgalera_smm.so, --binlog-format=ROW,\n          \"--wsrep-cluster-address=gcomm://galera-0.galera,galera-1.galera,galera-2.galera\"]"
