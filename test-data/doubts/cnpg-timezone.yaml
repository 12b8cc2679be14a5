# The time zone Europe/Frankfurt does not exist; PostgreSQL does not start.
# verdict: pg all unknown
# says: Quorate does not know this value of timezone, which may stop a member
bundle: survives/cnpg-sound.yaml
changes:
- from: "    parameters:\n"
  to: |2
        parameters:
          timezone: Europe/Frankfurt
