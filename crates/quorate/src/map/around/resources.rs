//! The requests and limits of a pod, as quotas and `LimitRanges` count them.
//!
//! Source: `PodRequests` and `PodLimits` in `k8s.io/component-helpers/resource`. The overhead of a `RuntimeClass` is left out.

use workload::container::Role;
use workload::quantity::Quantity;
use workload::{FieldError, Node};

use crate::map::around::objects::Workload;

/// An amount in thousandths of its unit.
pub(super) type Amount = i128;

/// The amount of one object.
pub(super) const ONE: Amount = 1000;

/// Returns the quantity at `node`. One that is too large to compute with becomes the largest that is not.
pub(super) fn amount(node: &Node<'_>) -> Result<Option<Amount>, FieldError> {
    Ok(Quantity::of(node)?.map(|quantity| match quantity.milli() {
        Some(milli) => milli.into(),
        None => Amount::from(quantity.whole().unwrap_or(i64::MAX)) * ONE,
    }))
}

/// Returns the amount of `resource` in the `requests` or `limits` of a container, a pod or a claim.
///
/// A field that cannot be read counts as absent: `resource-limits` reports it.
pub(super) fn own(spec: &Node<'_>, list: &'static str, resource: &str) -> Option<Amount> {
    let node = spec.get("resources").ok()?.get(list).ok()?;
    amount(&node.entry(resource).ok()?).ok()?
}

/// Returns the amount of `resource` in the `requests` or `limits` of a whole pod.
pub(super) fn of_pod(
    workload: &Workload<'_>,
    list: &'static str,
    resource: &str,
) -> Option<Amount> {
    if let Some(amount) = own(&workload.pod, list, resource) {
        return Some(amount);
    }

    // An init container runs only beside the sidecars before it, and these come first in the list.
    let (mut running, mut peak) = (0, None);
    for container in &workload.containers {
        let Some(amount) = own(&container.node, list, resource) else {
            continue;
        };
        peak = peak.max(Some(running + amount));
        if container.role != Role::Init {
            running += amount;
        }
    }
    peak
}

/// Returns the specs of the claims that each pod of a StatefulSet gets.
pub(super) fn claim_templates<'a>(workload: &Workload<'a>) -> Vec<Node<'a>> {
    let templates = workload.object.node.items_at("spec.volumeClaimTemplates");
    let templates = templates.unwrap_or_default().into_iter();
    templates
        .filter_map(|template| template.get("spec").ok())
        .collect()
}
