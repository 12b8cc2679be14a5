# An init container runs migrations against localhost, before the server exists.
# verdict: galera all unknown
# says: init container "migrate" connects to its own pod, but the server starts only after it
bundle: ensembles/galera-sound.yaml
changes:
- from: "      securityContext: { runAsNonRoot: true, runAsUser: 999, fsGroup: 999 }\n"
  to: |2
          securityContext: { runAsNonRoot: true, runAsUser: 999, fsGroup: 999 }
          initContainers:
          - {name: migrate, image: 'mariadb:11.8', command: [sh, -c, 'mariadb -h 127.0.0.1 -e ''create database if not exists app''']}
