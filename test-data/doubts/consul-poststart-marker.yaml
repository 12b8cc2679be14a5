# postStart writes a marker into the read-only configuration mount; it fails and the container is killed.
# verdict: consul all unknown
# says: container "consul" writes to /etc/consul/started, which is read-only
bundle: survives/consul-sound.yaml
changes:
- from: "          timeoutSeconds: 5\n"
  to: |2
              timeoutSeconds: 5
            lifecycle:
              postStart:
                exec:
                  command:
                  - sh
                  - -c
                  - |
                    touch /etc/consul/started
