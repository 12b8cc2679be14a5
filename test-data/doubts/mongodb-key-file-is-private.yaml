# Others cannot read the key.
# verdict: mongodb nodeFails,podReplaced,drain,update survives
bundle: ensembles/mongodb-sound.yaml
changes:
- from: "--bind_ip_all]"
  to: "--bind_ip_all, --keyFile=/keys/key]"
- from: "        - { name: data, mountPath: /data/db }\n"
  to: |2
            - { name: data, mountPath: /data/db }
            - { name: keys, mountPath: /keys }
          volumes:
          - { name: keys, secret: { secretName: keys, defaultMode: 256 } }
