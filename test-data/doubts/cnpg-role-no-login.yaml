# The app role is declared managed without login: true, so it cannot log in.
# verdict: pg all unknown
# says: spec.managed.roles does not let the owner log in, so the cluster may not work
bundle: survives/cnpg-sound.yaml
changes:
- from: "spec:\n"
  to: |
    spec:
      managed: { roles: [{ name: app, ensure: present, createdb: true }] }
