//! The `LimitRanges` that make the API server refuse the pods or the claims of a workload.
//!
//! The containers already have the defaults of the ranges, and `resource-limits` reports a request above such a limit.
//! Source: `plugin/pkg/admission/limitranger/admission.go` of Kubernetes.

use policy::fact::{Fact, Statement};
use workload::{FieldError, Node};

use crate::map::around::objects::{Around, Object, Workload};
use crate::map::around::requested;
use crate::map::around::resources::{self, Amount, ONE};

/// The request and the limit that a container, a pod or a claim has for one resource.
struct Usage {
    /// The subject of a sentence: `the container etcd`.
    owner: String,
    request: Option<Amount>,
    limit: Option<Amount>,
}

pub(super) fn statements(around: &Around<'_>, workload: &Workload<'_>) -> Vec<Statement> {
    let of_range = |range: &Object<'_>| {
        range.states(Fact::Running, || {
            for item in range.node.items_at("spec.limits")? {
                let refusal = refusal(range, &item, workload)?;
                if let Some(statement) =
                    refusal.or_else(|| below_the_request(range, &item, workload))
                {
                    return Ok(Some(statement));
                }
            }
            Ok(workload
                .created
                .map(|_| workload.assumed_to_pass(around, range)))
        })
    };
    let ranges = around.list("v1", "LimitRange", workload.namespace);
    ranges.iter().flat_map(of_range).collect()
}

/// Returns the first bound of an item of `spec.limits` that the workload violates.
fn refusal(
    range: &Object<'_>,
    item: &Node<'_>,
    workload: &Workload<'_>,
) -> Result<Option<Statement>, FieldError> {
    let kind = item.text_at("type")?;
    for field in ["min", "max", "maxLimitRequestRatio"] {
        let bounds = item.get(field)?;
        for resource in bounds
            .object()?
            .into_iter()
            .flat_map(|bounds| bounds.keys())
        {
            let node = bounds.entry(resource)?;
            let bound = resources::amount(&node)?.unwrap_or(0);
            // The pods of an operator do not have the defaults of the range yet.
            let is_known =
                |it: &Usage| workload.created.is_none() || it.request.and(it.limit).is_some();
            let mut usages = usages(kind, resource, workload)
                .into_iter()
                .filter(is_known);
            let Some(Usage { owner, .. }) = usages.find(|usage| usage.violates(field, bound))
            else {
                continue;
            };

            let range = range.spoken();
            let reason = format!(
                "{owner} violates {field}.{resource} of {range}, so no new member can start"
            );
            let fix = format!("change the {resource} of {owner}, or {field} in {range}");
            return Ok(Some(
                Statement::refuted(Fact::Running, reason, fix).at(node.path()),
            ));
        }
    }
    Ok(None)
}

/// Returns the doubt if the server of an operator has no limit, and gets a default below its request.
fn below_the_request(
    range: &Object<'_>,
    item: &Node<'_>,
    workload: &Workload<'_>,
) -> Option<Statement> {
    let server = requested::server(workload.part.as_ref()?)?;
    ["cpu", "memory"].into_iter().find_map(|resource| {
        let node = item.get("default").ok()?.get(resource).ok()?;
        let default = resources::amount(&node).ok()??;
        let is_below = resources::own(&server, "requests", resource)? > default;
        (is_below && resources::own(&server, "limits", resource).is_none()).then(|| {
            let reason = format!(
                "{} gives the server a limit for {resource} below its request",
                range.spoken()
            );
            let settle = format!("set resources.limits.{resource}");
            Statement::doubt("limit-range", Fact::Running, reason, settle).at(node.path())
        })
    })
}

/// Returns what an item of this `type` compares with its bounds.
fn usages(kind: &str, resource: &str, workload: &Workload<'_>) -> Vec<Usage> {
    match kind {
        "Container" => requested::containers(workload)
            .into_iter()
            .map(|(owner, container)| Usage {
                owner,
                request: resources::own(&container, "requests", resource),
                limit: resources::own(&container, "limits", resource),
            })
            .collect::<Vec<_>>(),
        // An operator can add containers.
        "Pod" if workload.created.is_none() => vec![Usage {
            owner: "the pod".to_owned(),
            request: resources::of_pod(workload, "requests", resource),
            limit: resources::of_pod(workload, "limits", resource),
        }],
        "PersistentVolumeClaim" => {
            // Both bounds are about the request of a claim.
            let claims = requested::claims(workload).into_iter();
            let sizes = claims.map(|claim| claim.size.filter(|_| resource == "storage"));
            sizes
                .map(|size| Usage {
                    owner: "a PVC".to_owned(),
                    request: size,
                    limit: size,
                })
                .collect::<Vec<_>>()
        }
        _ => Vec::new(),
    }
}

impl Usage {
    fn violates(&self, field: &str, bound: Amount) -> bool {
        let Self { request, limit, .. } = *self;
        match field {
            "min" => request.is_none_or(|it| it < bound) || limit.is_some_and(|it| it < bound),
            "max" => limit.is_none_or(|it| it > bound) || request.is_some_and(|it| it > bound),
            _ => match (request, limit) {
                (Some(request @ 1..), Some(limit @ 1..)) => {
                    limit.saturating_mul(ONE) > request.saturating_mul(bound)
                }
                _ => true,
            },
        }
    }
}
