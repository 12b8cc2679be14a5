# Set -u is added and POD_NAME's variable is renamed in the pod only.
# verdict: galera all unknown
# says: --wsrep-node-address refers to POD_NAME, which nothing sets
bundle: ensembles/galera-sound.yaml
changes:
- from: "    # Starts a new cluster in two cases only: this member was the last one to stop, or it is the first one and there is no other.\n"
  to: |2
        # Starts a new cluster in two cases only: this member was the last one to stop, or it is the first one and there is no other.
        set -u
- from: "        - name: POD_NAME\n"
  to: "        - name: MY_POD_NAME\n"
