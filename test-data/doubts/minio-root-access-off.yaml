# Root access is switched off on a fresh install with no other user or identity provider; nobody can write or make a user.
# verdict: minio all unknown
# says: Quorate does not know this value of MINIO_API_ROOT_ACCESS, which may stop a member
bundle: survives/minio-sound.yaml
changes:
- from: "        env:\n"
  to: |2
            env:
            - { name: MINIO_API_ROOT_ACCESS, value: "off" }
