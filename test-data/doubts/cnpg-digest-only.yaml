# The image is pinned by digest with no tag: the webhook cannot tell the version and refuses the Cluster.
# verdict: pg all unknown
# says: Quorate does not know this value of spec.imageName, which may stop a member
bundle: survives/cnpg-sound.yaml
changes:
- from: "  imageName: ghcr.io/cloudnative-pg/postgresql:17.5\n"
  to: "  imageName: ghcr.io/cloudnative-pg/postgresql@sha256:b1deeed2aa998b2f381e39c5cadb9ec06127708c8bd62965743af19abf21628f\n"
