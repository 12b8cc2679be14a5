# The mode names no file.
# verdict: mongodb podReplaced unknown
# says: need a key file
bundle: ensembles/mongodb-sound.yaml
changes:
- from: "--bind_ip_all]"
  to: "--bind_ip_all, --clusterAuthMode=keyFile]"
