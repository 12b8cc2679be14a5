//! Holds the map's own advice about placement against the nodes and zones that the members can use.
//!
//! A rule sees only the pod template, so its advice could leave members `Pending`. Findings have edits, and `trial` tries those.

use std::sync::Arc;

use policy::{Disruption, Fact};

use crate::config::clusters::ClusterSize;
use crate::map::facts::Facts;
use crate::model::effect::Effect;
use crate::model::evidence::{Evidence, Source, worst};

/// The most zones that advice counts on.
const ZONES: i64 = 3;

/// Corrects the advice that needs more nodes or zones than there are. `zones_of_volumes` is the number that the `StorageClass` allows.
pub(super) fn fit_advice(
    size: ClusterSize,
    zones_of_volumes: Option<i64>,
    members: i64,
    facts: &mut Facts,
) {
    let (nodes, zones) = (size.nodes.map(i64::from), size.zones.map(i64::from));
    if nodes.is_some_and(|nodes| nodes < members) {
        for known in advising(facts.of_row(Disruption::NodeFails), Fact::PerNode) {
            known.advice = format!("first provide {members} nodes; then {}", known.advice);
        }
    }

    let evidence = facts.of_row(Disruption::ZoneFails);
    let tolerated = worst(&*evidence, Fact::Tolerated).map_or(members - 1, |(_, most)| most);
    let needed = ((members - 1) / tolerated.max(1) + 1).min(ZONES);
    let too_few = |count: Option<i64>| count.filter(|count| *count < needed);

    let advice = if let Some(zones) = too_few(zones) {
        format!("the cluster has {zones} of the {needed} zones that the members need; provide more")
    } else if let Some(nodes) = too_few(nodes) {
        format!(
            "the cluster has {nodes} nodes, and the members need {needed} zones; provide nodes in more"
        )
    } else if let Some(zones) = too_few(zones_of_volumes) {
        format!(
            "the StorageClass allows {zones} of the {needed} zones that the members need; allow more"
        )
    } else {
        return;
    };
    for known in advising(evidence, Fact::PerZone) {
        known.advice = format!("{advice} zones before you spread the members");
    }
}

/// Returns the evidence that advises a rule about a fact. If the fact is refuted, its advice removes a rule instead.
fn advising(evidence: &mut [Arc<Evidence>], fact: Fact) -> impl Iterator<Item = &mut Evidence> {
    let advising = evidence.iter_mut().filter(move |known| {
        known.fact == fact
            && known.source == Source::Manifests
            && known.effect < Effect::Fails
            && !known.advice.is_empty()
    });
    advising.map(Arc::make_mut)
}
