# Users stand in the configuration beside an ACL file.
# verdict: redis podReplaced unknown
# says: refuses users in its configuration
bundle: ensembles/redis-sound.yaml
changes:
- from: "    appendonly yes\n"
  to: "    appendonly yes\n    aclfile /data/users.acl\n    user default on nopass ~* +@all\n"
