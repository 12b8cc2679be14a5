# An etcd gateway is added as a native sidecar on 2379 and takes the port first: the server cannot bind.
# verdict: etcd all fails|unknown
# says: container "gateway" listens on port 2379 of the server
bundle: ensembles/etcd-sound.yaml
changes:
- from: "      securityContext: { runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000 }\n"
  to: |2
          securityContext: { runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000 }
          initContainers:
          - name: gateway
            image: quay.io/coreos/etcd:v3.6.4
            restartPolicy: Always
            command: [etcd, gateway, start, "--listen-addr=0.0.0.0:2379", "--endpoints=etcd-0.etcd:2379,etcd-1.etcd:2379,etcd-2.etcd:2379"]
            startupProbe:
              tcpSocket: { port: 2379 }
