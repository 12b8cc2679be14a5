# Each server takes the entry of the next one.
# verdict: zookeeper nodeFails,podReplaced,drain,update unknown
# says: the identities count from 2, but the list of members counts from 1
bundle: ensembles/zookeeper-sound.yaml
changes:
- from: "+ 1))"
  to: "+ 2))"
