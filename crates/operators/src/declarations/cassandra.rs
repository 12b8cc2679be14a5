//! The Cassandra operator of `K8ssandra`, read from `pkg/reconciliation`. The `K8ssandra` operator creates its custom resources, in
//! `pkg/cassandra/datacenter.go`.
//!
//! Each rack has a StatefulSet. One StatefulSet stands for all racks of a datacenter.

use std::collections::BTreeSet;

use policy::{Disruption, Statement};
use workload::Node;

use super::prelude::*;
use crate::advice::Advice;
use crate::created::ZONE;

/// Also that of `ScyllaDB`.
pub(super) const THREE_COPIES: Cases<Tolerance> = &[(
    ALWAYS,
    Tolerance::Copies(
        3,
        "each keyspace has 3 replicas, and clients wait for at most 2",
    ),
)];

const SUMMARY: Summary = Summary {
    members: "`spec.size`",
    budget: "one eviction at a time",
    apart: "required",
    storage: "a claim",
};
const ONE_AT_A_TIME: Budget = Budget {
    name: "{part}-pdb",
    ..BUDGET
};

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
        members: Members::new(&["spec.size"], 0),
        fields: &[
            (LABELS, "spec.podTemplateSpec.metadata.labels"),
            (LABELS, "spec.additionalLabels"),
            (NODE_SELECTOR, "spec.nodeSelector"),
            (NODE_SELECTOR, "spec.nodeAffinityLabels"),
        ],
        apart: &[(
            &[NotOn("spec.allowMultipleNodesPerWorker")],
            Apart::Required,
        )],
        budget: &[(
            &[Test(|place| {
                Ok(place
                    .dig("metadata.annotations")?
                    .entry("cassandra.datastax.com/disable-pdb-creation")?
                    .is_absent())
            })],
            ONE_AT_A_TIME,
        )],
        storage: &[(ALWAYS, Storage::Claim("spec.storageConfig"))],
        rules: &[
            // The CRD rejects a pod spec without a list of containers, so advice must not begin one.
            (
                &[Set("spec.podTemplateSpec.spec")],
                Then::Copy(&[
                    (AFFINITY, "spec.podTemplateSpec.spec.affinity"),
                    (
                        SPREAD,
                        "spec.podTemplateSpec.spec.topologySpreadConstraints",
                    ),
                ]),
            ),
            (
                &[Mentions(
                    "spec.podTemplateSpec.spec.volumes",
                    &["\"server-data\""],
                )],
                Then::Unread(&[Data]),
            ),
            (
                &[Mentions(
                    "spec.podTemplateSpec.spec.containers",
                    &["readinessProbe"],
                )],
                Then::Unread(PROBE),
            ),
            (
                &[Mentions(
                    "spec.config",
                    &["data_file_directories", "commitlog_directory"],
                )],
                Then::Unread(&[Data]),
            ),
            (
                &[Zero("spec.minReadySeconds")],
                Then::Unread(&[Updated, Evicted]),
            ),
        ],
        unread: &[
            ("spec.maxUnavailable", &[Evicted, Updated]),
            ("spec.forceUpgradeRacks", &[Updated]),
        ],
        finish: |place, set| {
            let switch = place.dig("spec.allowMultipleNodesPerWorker")?;
            place_racks(set, place, &place.dig("spec.racks")?, &switch)
        },
        also_reads: &["spec.racks"],
        ..NODES
    }],
};

pub(super) const K8SSANDRA: Declaration = Declaration {
    operator: Operator {
        name: "K8ssandra Operator",
        repository: "https://github.com/k8ssandra/k8ssandra-operator",
        version: "9e3d1b51",
    },
    group: "k8ssandra.io",
    kind: "K8ssandraCluster",
    summary: Summary {
        members: "`spec.cassandra.datacenters[].size`",
        ..SUMMARY
    },
    parts: &[Part {
        at: "spec.cassandra.datacenters[]",
        only_if: &[
            NotOn("spec.cassandra.datacenters[].stopped"),
            Test(is_not_created_yet),
        ],
        label: |place| place.fill("{spec.cassandra.datacenters[].metadata.name}"),
        name: "{name}-{part}",
        members: Members::new(&["spec.cassandra.datacenters[].size"], 0),
        fields: &[
            (LABELS, "spec.cassandra.metadata.pods.labels"),
            (LABELS, "spec.cassandra.datacenters[].metadata.pods.labels"),
        ],
        apart: &[(
            &[Test(|place| {
                Ok(inherited(place, "softPodAntiAffinity")?.boolean()? != Some(true))
            })],
            Apart::Required,
        )],
        budget: &[(ALWAYS, ONE_AT_A_TIME)],
        storage: &[(
            ALWAYS,
            Storage::Claim("spec.cassandra.datacenters[].storageConfig"),
        )],
        rules: &[
            (
                &[Mentions("spec.cassandra", &["disable-pdb-creation"])],
                Then::Unread(&[Evicted]),
            ),
            (
                &[Mentions(
                    "spec.cassandra",
                    &["data_file_directories", "commitlog_directory"],
                )],
                Then::Unread(&[Data]),
            ),
            (
                &[Mentions("spec.cassandra", &["readinessProbe"])],
                Then::Unread(PROBE),
            ),
        ],
        finish: |place, set| {
            place_racks(
                set,
                place,
                &inherited(place, "racks")?,
                &inherited(place, "softPodAntiAffinity")?,
            )
        },
        ..NODES
    }],
};

const NODES: Part = Part {
    runs: ("cassandra", &[]),
    selector: &[("cassandra.datastax.com/datacenter", "{part}")],
    labels: &[
        ("app.kubernetes.io/name", "cassandra"),
        ("app.kubernetes.io/managed-by", "cass-operator"),
    ],
    update: &[(ALWAYS, Update::InTurn)],
    tolerance: THREE_COPIES,
    shows: OPERATED,
    ..PART
};

/// Returns a field of a datacenter of `K8ssandra`, or else that of its cluster.
fn inherited<'a>(place: &Place<'a>, field: &'static str) -> Result<Node<'a>, FieldError> {
    let own = place.part.get(field)?;
    if own.is_present() {
        return Ok(own);
    }
    place.dig("spec.cassandra")?.get(field)
}

/// Returns whether the input lacks the `CassandraDatacenter`, which is judged by itself.
fn is_not_created_yet(place: &Place<'_>) -> Result<bool, FieldError> {
    let name = place.part.text_at("metadata.name")?;
    let mut datacenters = place.neighbours("CassandraDatacenter");
    Ok(datacenters.all(|it| it["metadata"]["name"] != name))
}

/// Adds what the `racks` say about zones. `switch` is the field that removes the anti-affinity.
fn place_racks(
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
        "add 3 racks to {}, each with another {ZONE} in nodeAffinityLabels",
        racks.path()
    );
    let mut set = set
        .with_advice(Advice::new(
            &[NO_ANTI_AFFINITY, ONLY_PREFERRED],
            switch.path(),
            text,
        ))
        .with_advice(Advice::new(&[ZONE_MAJORITY], racks.path(), fix));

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
