# The role postgres is declared as a managed role: it is reserved and the webhook refuses the Cluster.
# verdict: pg all unknown
# says: spec.managed.roles has a reserved name, so the cluster may not work
bundle: survives/cnpg-sound.yaml
changes:
- from: "    limits: { memory: 2Gi }\n"
  to: |2
        limits: { memory: 2Gi }
      managed:
        roles:
        - { name: postgres, ensure: present, login: true, superuser: true }
