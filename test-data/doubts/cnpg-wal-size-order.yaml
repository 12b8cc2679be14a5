# min_wal_size above max_wal_size is refused.
# verdict: pg all unknown
# says: spec.postgresql.parameters has no max_wal_size above min_wal_size, so the cluster may not work
bundle: survives/cnpg-sound.yaml
changes:
- from: "      shared_buffers: 512MB\n"
  to: |2
          shared_buffers: 512MB
          min_wal_size: 2GB
          max_wal_size: 1GB
