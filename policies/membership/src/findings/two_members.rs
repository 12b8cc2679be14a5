//! A control plane has two members, which need each other.

use policy::ensemble::ensemble_subject;
use policy::{Finding, Findings, RuleError, Words};
use serde::Serialize;

use crate::View;

#[derive(Serialize)]
struct TwoMembers {
    system: &'static str,
}

impl Words for TwoMembers {
    fn reason(&self) -> String {
        format!(
            "{} has only two members, one on each control-plane node",
            self.system
        )
    }

    fn why(&self) -> String {
        "a majority of 2 members needs both, so the failure of either node stops the control plane"
            .to_owned()
    }

    fn fix(&self) -> String {
        "add a third control-plane node, or use only one".to_owned()
    }
}

/// The policy `odd-replicas` reports other ensembles. Static pods have no field with their number.
pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    let Some(member) = view
        .single
        .first()
        .filter(|_| view.review.is_static_pod() == Ok(true))
    else {
        return Ok(());
    };
    if view.review.pods_of_component()? == 2 && view.review.nodes_of_static_pod()? == 2 {
        let kind = view.review.object.get("kind")?;
        let system = member.system.name;
        let finding = Finding::error_about(&kind, TwoMembers { system });
        findings.push(
            finding
                .about(ensemble_subject("of the control plane"))
                .immutable(),
        );
    }
    Ok(())
}
