# Port is a fixed parameter: the webhook refuses the Cluster.
# verdict: pg all unknown
# says: the operator sets port itself, and may refuse the Cluster
bundle: survives/cnpg-sound.yaml
changes:
- from: "      shared_buffers: 512MB\n"
  to: |2
          shared_buffers: 512MB
          port: '5433'
