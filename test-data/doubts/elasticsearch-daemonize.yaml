# The start line of a VM, with -d, is the command; the launcher returns and the container ends.
# verdict: elasticsearch all unknown
# says: Quorate does not know the setting -d, which may stop a member
bundle: survives/elasticsearch-sound.yaml
changes:
- from: "        - { name: transport, containerPort: 9300 }\n"
  to: |2
            - { name: transport, containerPort: 9300 }
            command: [bin/elasticsearch, -d, -p, /tmp/es.pid]
