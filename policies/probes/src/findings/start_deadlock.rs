//! After a full stop, the StatefulSet does not start again.

use policy::{Findings, Problem, RuleError, Words};
use serde::Serialize;
use workload::catalogue::{Asks, Handler, ProbeFact};
use workload::edit::Edit;
use workload::{FieldError, Path};

use crate::container::ProbedContainer;
use crate::probe::Kind;
use crate::view::View;

#[derive(Serialize)]
struct StartDeadlock {
    #[serde(skip)]
    probe: Kind,
    #[serde(skip)]
    asks: Asks,
    set: String,
}

impl Words for StartDeadlock {
    fn reason(&self) -> String {
        let probe = self.probe.field();
        let needs = if self.asks == Asks::Peers {
            "may need the other members"
        } else {
            "needs a majority"
        };
        format!("has a {probe} that {needs}, but the StatefulSet starts one member after the other")
    }

    fn why(&self) -> String {
        let why = if self.asks == Asks::Peers {
            "after a failure of all members, the first one waits for the others before it becomes ready, so they are never created"
        } else {
            "after a full stop, the first member never becomes ready, so the others are never created"
        };
        why.to_owned()
    }

    fn fix(&self) -> String {
        format!(
            "set podManagementPolicy to Parallel, and publishNotReadyAddresses to true in the Service of the members; the first field cannot \
             be changed, so delete an existing StatefulSet with kubectl delete statefulset {} --cascade=orphan, which keeps its pods, and \
             create it again",
            self.set
        )
    }
}

/// The first member becomes ready only with the others, and until then the controller creates no other one (`processReplica` in
/// `pkg/controller/statefulset/stateful_set_control.go`).
pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    if !view.votes_in_order()? {
        return Ok(());
    }
    let set = view.review.object.text_at("metadata.name")?;
    view.check_containers(findings, |container| {
        let Some((probe, fact)) = needs_others(container)? else {
            return Ok(None);
        };
        let path = Path::fields("spec.podManagementPolicy");
        let mut finding = container.error(
            probe,
            Path::root(),
            StartDeadlock {
                probe,
                asks: fact.asks,
                set: set.to_owned(),
            },
            &[],
        );
        (finding.path, finding.problem) = (path, Problem::Invalid("OrderedReady".into()));
        if fact.asks == Asks::Peers && matches!(fact.handler, Handler::Http(_)) {
            finding = finding.accepted_by("61532e83");
        }
        Ok(Some(
            finding
                .about(container.container.name)
                .suggest(vec![Edit::set(path, "Parallel")])
                .immutable(),
        ))
    })
}

/// Returns the first probe that succeeds only with other members, and that the member must pass to become ready.
fn needs_others(
    container: &ProbedContainer<'_>,
) -> Result<Option<(Kind, &'static ProbeFact)>, FieldError> {
    for kind in [Kind::Startup, Kind::Readiness] {
        let fact = container
            .probe(kind)
            .map(|probe| container.fact(probe))
            .transpose()?
            .flatten();
        if let Some((fact, _)) = fact.filter(|(fact, _)| fact.needs_others()) {
            return Ok(Some((kind, fact)));
        }
    }
    Ok(None)
}
