//! The ZooKeeper operator of Pravega, read from `pkg/zk/generators.go`, `api/v1beta1/zookeepercluster_types.go` and
//! `controllers/zookeepercluster_controller.go`.

use super::prelude::*;

/// The settings of ZooKeeper that change its votes or the place of its data.
pub(super) const DECISIVE_SETTINGS: (&[When], Then) = (
    &[Mentions(
        ".config.additionalConfig",
        &[
            "peerType",
            "weight.",
            "group.",
            "dataDir",
            "dataLogDir",
            "forceSync",
        ],
    )],
    Then::Unread(&[Tolerated, Data]),
);

/// The budget, if its field is 0.
pub(super) const DEFAULT_BUDGET: Budget = Budget {
    is_never_updated: true,
    ..BUDGET
};

pub(super) const OWN_BUDGET: Budget = Budget {
    max_unavailable: Some(".maxUnavailableReplicas"),
    ..DEFAULT_BUDGET
};

#[rustfmt::skip]
pub(super) const CLUSTER: Declaration = Declaration {
    operator: Operator {
        name: "Pravega ZooKeeper operator",
        repository: "https://github.com/pravega/zookeeper-operator",
        version: "462635bc",
    },
    group: "zookeeper.pravega.io",
    kind: "ZookeeperCluster",
    summary: Summary {
        members: "`spec.replicas`",
        budget: "one eviction at a time; never updated",
        apart: "preferred",
        storage: "a PVC, unless `spec.storageType` is `ephemeral`",
    },
    parts: &[Part {
        runs: ("zookeeper", &[]),
        members: Members::new(&["spec.replicas"], 3).at_least(1),
        selector: &[("app", "{name}")],
        labels: &[("kind", "ZookeeperMember"), ("release", "{name}")],
        placement: Some("spec.pod"),
        fields: &[(LABELS, "spec.labels"), (LABELS, "spec.pod.labels")],
        apart: &[(&[Unset("spec.pod.affinity")], Apart::Preferred)],
        budget: &[(&[Zero(".maxUnavailableReplicas")], DEFAULT_BUDGET), (OTHERWISE, OWN_BUDGET)],
        storage: &[
            (
                &[Is("spec.storageType", &["ephemeral"])],
                Storage::Lost("spec.storageType", "set spec.storageType to persistence"),
            ),
            (OTHERWISE, Storage::Claim("spec.persistence")),
        ],
        update: BY_KUBERNETES,
        shows: OPERATED,
        rules: &[
            DECISIVE_SETTINGS,
            (&[Mentions("spec.volumeMounts", &["\"/data"])], Then::Unread(&[Data])),
        ],
        ..PART
    }],
};
