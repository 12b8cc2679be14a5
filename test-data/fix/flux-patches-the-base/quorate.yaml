# A Kustomization of Flux outside of the given path patches minAvailable, so the base cannot get maxUnavailable.
# arguments: base --only blocks-drains
# says: 0 fixed
scope: stateful
