image: quay.io/coreos/etcd
programs: [etcd, etcdctl]
version: /real/etcd --version | head -1
patience: 15
files:
  /image/etcd: |
    #!/bin/bash
    set -- "${@//0.0.0.0/$ADDRESS}"
    exec /real/etcd "${@//127.0.0.1/${ADDRESS/127.1/127.2}}"
  /image/etcdctl: |
    #!/bin/sh
    exec /real/etcdctl --endpoints="$ADDRESS:2379" "$@"
