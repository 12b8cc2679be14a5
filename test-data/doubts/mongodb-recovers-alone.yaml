# A member starts without its replica set.
# verdict: mongodb nodeFails,podReplaced,drain,update unknown
# says: Quorate does not know the setting setParameter.recoverFromOplogAsStandalone
bundle: ensembles/mongodb-sound.yaml
changes:
- from: "--bind_ip_all]"
  to: "--bind_ip_all, --setParameter, recoverFromOplogAsStandalone=true]"
