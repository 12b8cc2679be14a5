# Each member has a replica set of its own.
# verdict: mongodb nodeFails,podReplaced,drain,update unknown
# says: --replSet differs between the pods
bundle: ensembles/mongodb-sound.yaml
changes:
- from: "--replSet=rs0"
  to: "\"--replSet=$(POD_NAME)\""
- from: "        ports:\n"
  to: |2
            env:
            - name: POD_NAME
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
            ports:
