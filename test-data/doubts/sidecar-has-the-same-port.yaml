# Only one container can listen on a port.
# verdict: nats nodeFails,podReplaced,drain,update unknown
# says: container "proxy" declares port 6222 of the server, and only one can listen on it
bundle: ensembles/nats-sound.yaml
changes:
- from: "      containers:\n"
  to: |2
          containers:
          - name: proxy
            image: example.com/proxy:1
            ports: [{ containerPort: 6222 }]
