# wal_log_hints is turned off to save WAL; the webhook refuses that with more than one instance.
# verdict: pg all unknown
# says: spec.postgresql.parameters switches off wal_log_hints, which replicas need, so the cluster may not work
bundle: survives/cnpg-sound.yaml
changes:
- from: "      shared_buffers: 512MB\n"
  to: |2
          shared_buffers: 512MB
          wal_log_hints: "off"
