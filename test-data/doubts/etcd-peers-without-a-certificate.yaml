# All addresses of peers use TLS, and nothing gives a certificate.
# verdict: etcd nodeFails,drain,update unknown
# says: the members need a certificate, its key, and an authority that they trust
bundle: ensembles/etcd-sound.yaml
changes:
- from: "--listen-peer-urls=http:"
  to: "--listen-peer-urls=https:"
- from: "peer-urls=http://$"
  to: "peer-urls=https://$"
- from: "etcd-0=http://etcd-0.etcd:2380,etcd-1=http://etcd-1.etcd:2380,etcd-2=http:"
  to: "etcd-0=https://etcd-0.etcd:2380,etcd-1=https://etcd-1.etcd:2380,etcd-2=https:"
