# log_file names a directory that neither the image nor a volume has: the server exits.
# verdict: nats all unknown
# says: log_file names a place in no volume, to which the server may be unable to write
bundle: ensembles/nats-sound.yaml
changes:
- from: "    http: 8222\n"
  to: |2
        http: 8222
        log_file: "/var/log/nats/nats.log"
