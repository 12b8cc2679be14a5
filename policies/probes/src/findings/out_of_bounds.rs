//! A number of the probe is outside of the bounds in the settings.

use policy::{Finding, Findings, Problem, RuleError, Words};
use serde::Serialize;
use workload::FieldError;
use workload::edit::Edit;

use crate::container::ProbedContainer;
use crate::probe::{BUDGET, Kind, Probe, runs};
use crate::validation::{GRACE, NUMBERS};
use crate::view::View;

#[derive(Serialize)]
struct OutOfBounds {
    #[serde(skip)]
    probe: Kind,
    field: &'static str,
    number: i64,
    limit: i64,
}

impl Words for OutOfBounds {
    fn reason(&self) -> String {
        let Self {
            probe,
            field,
            number,
            limit,
        } = self;
        let has = match *field {
            BUDGET => format!("that fails after {number} s (periodSeconds times failureThreshold)"),
            field => format!("with {field} {number}"),
        };
        let bound = if number < limit {
            "require at least"
        } else {
            "allow at most"
        };
        format!(
            "has a {} {has}; the settings {bound} {limit}",
            probe.field()
        )
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    let has_bound = |field: &&str| {
        Kind::ALL
            .into_iter()
            .any(|kind| view.settings.bounds.of(kind).contains_key(*field))
    };
    NUMBERS
        .into_iter()
        .chain([BUDGET])
        .filter(has_bound)
        .try_for_each(|field| {
            view.check_probes(findings, |container, probe| {
                out_of_bounds(view, container, probe, field)
            })
        })
}

fn out_of_bounds(
    view: &View<'_>,
    container: &ProbedContainer<'_>,
    probe: &Probe<'_>,
    field: &'static str,
) -> Result<Option<Finding>, FieldError> {
    let bound = view.settings.bounds.of(probe.kind).get(field);
    let Some(bound) = bound.filter(|bound| bound.min.is_some() || bound.max.is_some()) else {
        return Ok(None);
    };
    let number = match field {
        BUDGET => probe.budget()?,
        GRACE => grace_period(view, probe)?,
        _ => probe.number(field)?,
    };
    let Some(number) = number else {
        return Ok(None);
    };
    let limit = bound
        .min
        .filter(|min| number < *min)
        .or(bound.max.filter(|max| number > *max));
    let Some(limit) = limit else { return Ok(None) };
    let set = |field, number: i64| Edit::set(probe.kind.path(field), number);
    let (path, edits) = if field == BUDGET {
        let period = probe.number("periodSeconds")?.unwrap_or_default().max(1);
        let edits = match () {
            () if number < limit => vec![set("failureThreshold", runs(limit, period))],
            () if period <= limit => vec![set("failureThreshold", limit / period)],
            () => vec![set("periodSeconds", limit), set("failureThreshold", 1)],
        };
        ("", edits)
    } else {
        (field, vec![set(field, limit)])
    };
    let words = OutOfBounds {
        probe: probe.kind,
        field,
        number,
        limit,
    };
    let mut finding = container.error(probe.kind, probe.kind.path(path), words, &edits);
    finding.problem = Problem::Invalid(number.into());
    // A probe can have several such numbers.
    let subject = format!(
        "{} {} {field}",
        container.container.name,
        probe.kind.field()
    );
    Ok(Some(finding.about(subject).measure((number - limit).abs())))
}

/// Returns the grace period of the probe, or else that of the pod (`Probe.TerminationGracePeriodSeconds` in `k8s.io/api/core/v1`).
/// Returns `None` if Kubernetes refuses the number.
fn grace_period(view: &View<'_>, probe: &Probe<'_>) -> Result<Option<i64>, FieldError> {
    match probe.node.get(GRACE)?.int64()? {
        Some(own) => Ok(Some(own).filter(|seconds| *seconds > 0)),
        None => view.pod.get(GRACE)?.int64(),
    }
}
