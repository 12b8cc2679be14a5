//! The Scylla Operator, read from `pkg/controller/scylladbdatacenter/resource.go` and `pkg/naming`.

use super::cassandra::THREE_COPIES;
use super::prelude::*;

const CLUSTER_LABELS: Labels = &[("app", "scylla"), ("scylla/cluster", "{name}")];

#[rustfmt::skip]
pub(super) const CLUSTER: Declaration = Declaration {
    operator: Operator {
        name: "Scylla Operator",
        repository: "https://github.com/scylladb/scylla-operator",
        version: "adefed4ef",
    },
    group: "scylla.scylladb.com",
    kind: "ScyllaCluster",
    summary: Summary {
        members: "`spec.datacenter.racks[].members`",
        budget: "one eviction at a time",
        apart: "**none**",
        storage: "a PVC",
    },
    parts: &[Part {
        at: "spec.datacenter.racks[]",
        name: "{name}-{spec.datacenter.name}-{.name}",
        runs: ("scylladb/scylla", &[]),
        members: Members::new(&[".members"], 0),
        selector: &[("app", "scylla"), ("scylla/cluster", "{name}"), ("scylla/rack", "{.name}")],
        labels: &[
            ("scylla/datacenter", "{spec.datacenter.name}"),
            ("app.kubernetes.io/name", "scylla"),
            ("app.kubernetes.io/managed-by", "scylla-operator"),
        ],
        together: CLUSTER_LABELS,
        fields: &[
            (LABELS, "spec.podMetadata.labels"),
            (ANTI_AFFINITY, ".placement.podAntiAffinity"),
            (NODE_AFFINITY, ".placement.nodeAffinity"),
        ],
        budget: &[(ALWAYS, Budget { selector: CLUSTER_LABELS, ..BUDGET })],
        storage: &[(ALWAYS, Storage::Claim(".storage"))],
        update: IN_TURN,
        tolerance: THREE_COPIES,
        shows: OPERATED,
        rules: &[(
            &[Mentions("spec.scyllaArgs", &["workdir", "director", "seeds", "fsync"])],
            Then::Unread(COMMAND),
        )],
        unread: &[("spec.externalSeeds", &[Tolerated])],
        ..PART
    }],
};
