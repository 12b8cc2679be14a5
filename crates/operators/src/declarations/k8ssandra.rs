//! The `K8ssandra` operator, read from `pkg/cassandra/datacenter.go`. It creates a `CassandraDatacenter` for each datacenter.

use workload::Node;

use super::cassandra::{FOLDERS, NODES, ONE_AT_A_TIME, SUMMARY, place_racks};
use super::prelude::*;

#[rustfmt::skip]
pub(super) const CLUSTER: Declaration = Declaration {
    operator: Operator {
        name: "K8ssandra Operator",
        repository: "https://github.com/k8ssandra/k8ssandra-operator",
        version: "9e3d1b51",
    },
    group: "k8ssandra.io",
    kind: "K8ssandraCluster",
    summary: Summary { members: "`spec.cassandra.datacenters[].size`", ..SUMMARY },
    parts: &[Part {
        at: "spec.cassandra.datacenters[]",
        only_if: &[NotOn(".stopped"), Lacks("CassandraDatacenter", "{part}")],
        label: |place| place.fill("{.metadata.name}"),
        name: "{name}-{part}",
        fields: &[
            (LABELS, "spec.cassandra.metadata.pods.labels"),
            (LABELS, ".metadata.pods.labels"),
        ],
        apart: &[(&[Test(requires_nodes)], Apart::Required)],
        budget: &[(ALWAYS, ONE_AT_A_TIME)],
        rules: &[
            (&[Mentions("spec.cassandra", &["disable-pdb-creation"])], Then::Unread(&[Evicted])),
            (&[Mentions("spec.cassandra", FOLDERS)], Then::Unread(&[Data])),
            (&[Mentions("spec.cassandra", &["readinessProbe"])], Then::Unread(PROBE)),
        ],
        finish: add_racks,
        ..NODES
    }],
};

/// Returns a field of a datacenter, or else that of its cluster.
fn inherited<'a>(place: &Place<'a>, field: &'static str) -> Result<Node<'a>, FieldError> {
    let own = place.part.get(field)?;
    if own.is_present() {
        return Ok(own);
    }
    place.dig("spec.cassandra")?.get(field)
}

fn requires_nodes(place: &Place<'_>) -> Result<bool, FieldError> {
    Ok(inherited(place, "softPodAntiAffinity")?.boolean()? != Some(true))
}

fn add_racks(place: &Place<'_>, set: Created) -> Result<Created, FieldError> {
    let switch = inherited(place, "softPodAntiAffinity")?;
    place_racks(set, place, &inherited(place, "racks")?, &switch)
}
