# MariaDB with Galera and mariabackup cannot run in 64Mi.
# verdict: galera all unknown
# says: container "galera" has so little or so much memory that it may not start
bundle: ensembles/galera-sound.yaml
changes:
- from: |2
              requests: { cpu: 500m, memory: 1Gi }
              limits: { memory: 1Gi }
  to: |2
              requests: { cpu: 500m, memory: 64Mi }
              limits: { memory: 64Mi }
