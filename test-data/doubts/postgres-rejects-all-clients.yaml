# No other pod can log in.
# verdict: postgres fullRestart unknown
# says: unable to log in
bundle: survives/postgres-claim-is-read-only.yaml
changes:
- from: ", readOnly: true"
  to: ""
- from: "        image: postgres:16\n"
  to: "        image: postgres:16\n        args: [-c, hba_file=/more/pg_hba.conf]\n"
- from: "      volumes:\n"
  to: "      volumes:\n      - {name: more, configMap: {name: postgres}}\n"
- from: "        volumeMounts:\n"
  to: "        volumeMounts:\n        - {name: more, mountPath: /more}\n"
- from: "apiVersion: apps/v1\n"
  to: "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: postgres}\ndata:\n  pg_hba.conf: |\n    local all all trust\n    host all all all reject\n---\napiVersion: apps/v1\n"
