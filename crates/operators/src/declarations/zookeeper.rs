//! The ZooKeeper operator of Pravega, read from `pkg/zk/generators.go`, `api/v1beta1/zookeepercluster_types.go` and
//! `controllers/zookeepercluster_controller.go`.

use super::prelude::*;

/// The words in the configuration of ZooKeeper that change its votes or the place of its data.
pub(super) const DECISIVE_KEYS: &[&str] = &[
    "peerType",
    "weight.",
    "group.",
    "dataDir",
    "dataLogDir",
    "forceSync",
];

/// The budget, if its field is 0.
pub(super) const DEFAULT_BUDGET: Budget = Budget {
    is_never_updated: true,
    ..BUDGET
};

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
        storage: "a claim, unless `spec.storageType` is `ephemeral`",
    },
    parts: &[Part {
        runs: ("zookeeper", &[]),
        members: Members::new(&["spec.replicas"], 3).at_least(1),
        selector: &[("app", "{name}")],
        labels: &[("kind", "ZookeeperMember"), ("release", "{name}")],
        fields: &[
            (LABELS, "spec.labels"),
            (LABELS, "spec.pod.labels"),
            (AFFINITY, "spec.pod.affinity"),
            (SPREAD, "spec.pod.topologySpreadConstraints"),
            (NODE_SELECTOR, "spec.pod.nodeSelector"),
        ],
        apart: &[(&[Unset("spec.pod.affinity")], Apart::Preferred)],
        budget: &[
            (&[Zero("spec.maxUnavailableReplicas")], DEFAULT_BUDGET),
            (
                OTHERWISE,
                Budget {
                    max_unavailable: Some("spec.maxUnavailableReplicas"),
                    ..DEFAULT_BUDGET
                },
            ),
        ],
        storage: &[
            (
                &[Is("spec.storageType", &["ephemeral"])],
                Storage::Lost("spec.storageType", "set spec.storageType to persistence"),
            ),
            (OTHERWISE, Storage::Claim("spec.persistence")),
        ],
        update: &[(ALWAYS, Update::Kubernetes(&[]))],
        shows: OPERATED,
        rules: &[
            (
                &[Mentions("spec.config.additionalConfig", DECISIVE_KEYS)],
                Then::Unread(&[Tolerated, Data]),
            ),
            (
                &[Mentions("spec.volumeMounts", &["\"/data"])],
                Then::Unread(&[Data]),
            ),
        ],
        ..PART
    }],
};
