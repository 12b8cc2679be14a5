# The server exits without this flag.
# verdict: etcd nodeFails,drain,update unknown
# says: the server also needs --advertise-client-urls
bundle: ensembles/etcd-sound.yaml
changes:
- from: "        - --advertise-client-urls=http://$(POD_NAME).etcd:2379\n"
  to: ""
