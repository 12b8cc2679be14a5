# Tablespace names beginning with pg_ are refused.
# verdict: pg all unknown
# says: spec.tablespaces has a reserved name, so the cluster may not work
bundle: survives/cnpg-sound.yaml
changes:
- from: "spec:\n"
  to: |
    spec:
      tablespaces: [{ name: pg_archive, storage: { size: 10Gi } }]
