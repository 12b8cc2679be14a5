//! Operators that protect a pod with a budget that allows no eviction, and lift that protection after the node is cordoned.

/// The reaction of an operator to a cordon.
#[derive(Debug, Clone, Copy)]
pub struct Reaction {
    /// The label and the value that mark the protected pod.
    pub label: (&'static str, &'static str),
    /// Whether the operator needs another ready pod of the same owner.
    pub needs_replica: bool,
    /// The step that the drain waits for.
    pub reason: &'static str,
}

/// The known reactions.
pub const REACTIONS: [Reaction; 3] = [
    // <https://cloudnative-pg.io/documentation/current/kubernetes_upgrade/>
    Reaction {
        label: ("cnpg.io/instanceRole", "primary"),
        needs_replica: true,
        reason: "it is the primary, so CloudNativePG must first switch over to an instance on another node",
    },
    // `MigrateMasterPod` in `pkg/cluster/pod.go` of zalando/postgres-operator
    Reaction {
        label: ("spilo-role", "master"),
        needs_replica: true,
        reason: "it is the primary, so the Zalando operator must first switch over to an instance on another node",
    },
    // `syncInstanceManagerPDB` in longhorn/longhorn-manager
    Reaction {
        label: ("longhorn.io/component", "instance-manager"),
        needs_replica: false,
        reason: "Longhorn deletes this PDB after the cordon, once its volumes are safe without the node",
    },
];
