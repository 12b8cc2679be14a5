# Kapp deletes and recreates the StatefulSet at each update.
# verdict: consul update fails
# says: the StatefulSet consul is deleted by kapp at each update, and all members stop at once
bundle: survives/consul-sound.yaml
changes:
- from: |
    kind: StatefulSet
    metadata:
  to: |
    kind: StatefulSet
    metadata:
      annotations: {kapp.k14s.io/update-strategy: always-replace}
