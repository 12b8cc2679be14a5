//! The operator of the etcd project, read from `internal/controller/utils.go`.

use super::prelude::*;

#[rustfmt::skip]
pub(super) const CLUSTER: Declaration = Declaration {
    operator: Operator {
        name: "etcd-operator",
        repository: "https://github.com/etcd-io/etcd-operator",
        version: "77c7f10",
    },
    group: "operator.etcd.io",
    kind: "EtcdCluster",
    summary: Summary {
        members: "`spec.size`",
        budget: "**none**",
        apart: "**none**",
        storage: "**the container**, unless `spec.storageSpec` is set",
    },
    parts: &[Part {
        runs: ("gcr.io/etcd-development/etcd", &[]),
        members: Members::new(&["spec.size"], 1),
        selector: &[("app", "{name}"), ("controller", "{name}")],
        // The template has no topology spread constraints.
        fields: &[
            (LABELS, "spec.podTemplate.metadata.labels"),
            (AFFINITY, "spec.podTemplate.spec.affinity"),
            (NODE_SELECTOR, "spec.podTemplate.spec.nodeSelector"),
        ],
        storage: &[
            (
                &[Is("spec.storageSpec.accessModes", &["ReadWriteMany"])],
                Storage::Unknown("spec.storageSpec.pvcName"),
            ),
            (&[Set("spec.storageSpec")], Storage::Claim("spec.storageSpec")),
            (
                OTHERWISE,
                Storage::Lost(
                    "spec.storageSpec",
                    "set spec.storageSpec.volumeSizeRequest to the size of the volumes, such as 8Gi",
                ),
            ),
        ],
        update: BY_KUBERNETES,
        shows: OPERATED,
        rules: &[
            (
                &[Several],
                Then::ReadyTooEarly(
                    &[],
                    "the operator sets no readiness probe, so check the health of etcd after each pod",
                ),
            ),
            (
                &[Mentions(
                    "spec.etcdOptions",
                    &["-dir", "cluster", "peer-urls", "fsync", "--name"],
                )],
                Then::Unread(COMMAND),
            ),
        ],
        ..PART
    }],
};
