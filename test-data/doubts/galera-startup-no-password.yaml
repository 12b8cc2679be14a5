# A startup probe runs a query as root without the password; access is denied and every member is killed for ever.
# verdict: galera all unknown
# says: the startupProbe of container "galera" runs a command that Quorate does not know
bundle: ensembles/galera-sound.yaml
changes:
- from: "          limits: { memory: 1Gi }\n"
  to: |2
              limits: { memory: 1Gi }
            startupProbe:
              exec: { command: [mariadb, -uroot, -h127.0.0.1, -e, "SELECT 1"] }
              timeoutSeconds: 5
              failureThreshold: 12
