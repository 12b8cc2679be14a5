//! The Cassandra operator of `K8ssandra`, read from `pkg/reconciliation`.
//!
//! Each rack has a StatefulSet. One StatefulSet stands for all racks of a datacenter.

use std::collections::BTreeSet;

use policy::{Disruption, Statement};
use workload::Node;

use super::prelude::*;
use crate::created::ZONE;

const SHARES_NODES: &str = "spec.allowMultipleNodesPerWorker";
const NO_BUDGET: &str = "metadata.annotations[cassandra.datastax.com/disable-pdb-creation]";
const CONTAINERS: &str = "spec.podTemplateSpec.spec.containers";
const TEMPLATE: Fields = &[
    (AFFINITY, "spec.podTemplateSpec.spec.affinity"),
    (
        SPREAD,
        "spec.podTemplateSpec.spec.topologySpreadConstraints",
    ),
];
const NODE_TERMS: &str = "spec.podTemplateSpec.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution";
const FREES_RACKS: Then = Then::AtRisk(
    PerZone,
    "a node that matches this node affinity need not be in the zone of the rack",
    "select the nodes by spec.nodeAffinityLabels instead",
);
pub(super) const FOLDERS: &[&str] = &["data_file_directories", "commitlog_directory"];

/// Also that of `ScyllaDB`.
pub(super) const THREE_COPIES: Cases<Tolerance> = &[(
    ALWAYS,
    Tolerance::Copies(
        3,
        "each keyspace has 3 replicas, and clients wait for at most 2",
    ),
)];

pub(super) const SUMMARY: Summary = Summary {
    members: "`spec.size`",
    budget: "one eviction at a time",
    apart: "required",
    storage: "a PVC",
};
pub(super) const ONE_AT_A_TIME: Budget = Budget {
    name: "{part}-pdb",
    ..BUDGET
};

#[rustfmt::skip]
pub(super) const DATACENTER: Declaration = Declaration {
    operator: Operator {
        name: "Cass Operator",
        repository: "https://github.com/k8ssandra/cass-operator",
        version: "d5697290",
    },
    group: "cassandra.datastax.com",
    kind: "CassandraDatacenter",
    summary: SUMMARY,
    parts: &[Part {
        only_if: &[NotOn("spec.stopped")],
        label: |place| place.fill("{name}"),
        fields: &[
            (LABELS, "spec.podTemplateSpec.metadata.labels"),
            (LABELS, "spec.additionalLabels"),
            (NODE_SELECTOR, "spec.nodeSelector"),
            (NODE_SELECTOR, "spec.nodeAffinityLabels"),
        ],
        apart: &[(&[NotOn(SHARES_NODES)], Apart::Required)],
        budget: &[(&[Unset(NO_BUDGET)], ONE_AT_A_TIME)],
        rules: &[
            // The CRD rejects a pod spec without a list of containers, so advice must not begin one.
            (&[Set("spec.podTemplateSpec.spec")], Then::Copy(TEMPLATE)),
            (&[Names("spec.podTemplateSpec.spec.volumes", "server-data")], Then::Unread(&[Data])),
            (&[Overrides(CONTAINERS, "cassandra", &["readinessProbe"])], Then::Unread(PROBE)),
            (&[Mentions("spec.config", FOLDERS)], Then::Unread(&[Data])),
            (&[Set(NODE_TERMS), Set("spec.racks")], FREES_RACKS),
            (&[Zero("spec.minReadySeconds")], Then::Unread(&[Updated, Evicted])),
        ],
        unread: &[
            ("spec.maxUnavailable", &[Evicted, Updated]),
            ("spec.forceUpgradeRacks", &[Updated]),
        ],
        finish: add_racks,
        also_reads: &["spec.racks"],
        ..NODES
    }],
};

#[rustfmt::skip]
pub(super) const NODES: Part = Part {
    runs: ("cassandra", &[]),
    members: Members::new(&[".size"], 0),
    selector: &[("cassandra.datastax.com/datacenter", "{part}")],
    labels: &[
        ("app.kubernetes.io/name", "cassandra"),
        ("app.kubernetes.io/managed-by", "cass-operator"),
    ],
    storage: &[(ALWAYS, Storage::Claim(".storageConfig"))],
    update: IN_TURN,
    tolerance: THREE_COPIES,
    shows: OPERATED,
    ..PART
};

fn add_racks(place: &Place<'_>, set: Created) -> Result<Created, FieldError> {
    place_racks(
        set,
        place,
        &place.dig("spec.racks")?,
        &place.dig(SHARES_NODES)?,
    )
}

/// Adds what the `racks` say about zones. `switch` is the field that removes the anti-affinity.
pub(super) fn place_racks(
    set: Created,
    place: &Place<'_>,
    racks: &Node<'_>,
    switch: &Node<'_>,
) -> Result<Created, FieldError> {
    let text = format!(
        "remove {}; the operator denies this change, so create a new datacenter",
        switch.path()
    );
    let fix = format!(
        "create a new datacenter with 3 racks in {}, each with another {ZONE} in nodeAffinityLabels",
        racks.path()
    );
    let mut set = set
        .recommend(&[NO_ANTI_AFFINITY, ONLY_PREFERRED], switch.path(), text)
        .recommend(&[ZONE_MAJORITY], racks.path(), fix);

    let (all, mut zones) = (racks.items()?, BTreeSet::new());
    for rack in &all {
        let (affinity, labels) = (rack.get("affinity")?, rack.get("nodeAffinityLabels")?);
        if affinity.is_present() {
            let facts = if switch.boolean()? == Some(true) {
                PLACEMENT
            } else {
                &[PerZone]
            };
            return Ok(set.doubt(
                facts,
                affinity.path(),
                format!("Quorate does not read {}", affinity.path()),
            ));
        }
        zones.extend(labels.entry(ZONE)?.string()?.or(rack.string_at("zone")?));
    }

    if zones.len() == all.len() && zones.len() >= 3 {
        let count = i64::try_from(all.len()).unwrap_or(i64::MAX);
        let largest = (place.members + count - 1) / count;
        let per_zone = Statement::number(PerZone, largest, "each rack is in a zone of its own");
        set = tolerate_rack(set.state(per_zone.at(racks.path())), largest);
    }
    Ok(set)
}

/// States that the failure of a zone may take a whole rack with this number of `members`, because the other racks have copies.
fn tolerate_rack(mut set: Created, members: i64) -> Created {
    use Disruption::{Drain, NodeFails, PodReplaced, Update, ZoneFails};

    let one = set
        .statements
        .iter_mut()
        .find(|it| it.fact == Tolerated && it.is_shown());
    let Some(one) = one else {
        return set;
    };
    one.during = &[NodeFails, PodReplaced, Drain, Update];
    let reason = "the other racks have copies of the data of one";
    let rack = Statement::number(Tolerated, members, reason)
        .assuming("the keyspaces use NetworkTopologyStrategy");
    set.state(rack.during(&[ZoneFails]))
}
