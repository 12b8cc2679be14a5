# A mysqld exporter is put among the init containers without restartPolicy Always; it never ends and MariaDB never starts.
# verdict: galera all unknown
# says: init container "exporter" does not seem to end, and the server starts only after it
bundle: ensembles/galera-sound.yaml
changes:
- from: "      securityContext: { runAsNonRoot: true, runAsUser: 999, fsGroup: 999 }\n"
  to: |2
          securityContext: { runAsNonRoot: true, runAsUser: 999, fsGroup: 999 }
          initContainers:
          - name: exporter
            image: prom/mysqld-exporter:v0.17.2
            args: [--mysqld.username=exporter, "--mysqld.address=127.0.0.1:3306"]
