# The server refuses a key that others can read.
# verdict: mongodb nodeFails,podReplaced,drain,update unknown
# says: --keyFile names a file that every user can read
bundle: ensembles/mongodb-sound.yaml
changes:
- from: "--bind_ip_all]"
  to: "--bind_ip_all, --keyFile=/keys/key]"
- from: "        - { name: data, mountPath: /data/db }\n"
  to: |2
            - { name: data, mountPath: /data/db }
            - { name: keys, mountPath: /keys }
          volumes:
          - { name: keys, secret: { secretName: keys } }
