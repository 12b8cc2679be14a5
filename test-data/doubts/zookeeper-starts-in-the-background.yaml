# The script returns, and the container ends.
# verdict: zookeeper nodeFails,drain,update unknown
# says: the container can end at once: the script does not wait for the server
bundle: ensembles/zookeeper-sound.yaml
changes:
- from: "start-foreground"
  to: "start"
