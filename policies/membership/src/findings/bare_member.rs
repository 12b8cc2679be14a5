//! A member is a pod that nothing starts again.

use policy::cluster::STATEFUL_SETS;
use policy::scope::is_applied;
use policy::{Finding, Findings, Level, RuleError, Words};
use serde::Serialize;
use workload::FieldError;
use workload::controller::Controller;

use crate::View;

#[derive(Serialize)]
struct BareMember {
    system: &'static str,
    #[serde(skip)]
    has_others: bool,
}

impl Words for BareMember {
    fn reason(&self) -> String {
        format!(
            "the pod is a member of {}, but no controller starts it again",
            self.system
        )
    }

    fn why(&self) -> String {
        let why = if self.has_others {
            "each node that fails or is drained costs one member for good"
        } else {
            "if its node fails or is drained, the system is gone"
        };
        why.to_owned()
    }

    fn fix(&self) -> String {
        "create the members with a StatefulSet".to_owned()
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    if !is_bare(view)? {
        return Ok(());
    }
    for member in view
        .single
        .iter()
        .filter(|member| member.launch.is_server())
    {
        let has_others = member.launch.names_others();
        let kind = view.review.object.get("kind")?;
        let system = member.system.name;
        let finding = Finding::error_about(&kind, BareMember { system, has_others });
        let level = Level::error_if(has_others);
        findings.push(
            finding
                .level(level)
                .immutable()
                .in_container(member.container.name, member.container.image),
        );
    }
    Ok(())
}

/// Returns whether nothing starts the judged pod again.
fn is_bare(view: &View<'_>) -> Result<bool, FieldError> {
    let pod = &view.review.object;
    if view.single.is_empty()
        || Controller::of(pod)? != Controller::Nobody
        || !pod.items_at("metadata.ownerReferences")?.is_empty()
        || pod.text_at("spec.restartPolicy")? != "Always"
    {
        return Ok(false);
    }
    // Some operators create pods without an owner, and replace them. But no operator applies manifests.
    if view
        .review
        .request
        .user
        .starts_with("system:serviceaccount:")
        && !is_applied(pod)?
    {
        return Ok(false);
    }
    // A StatefulSet adopts pods with the names of its members.
    let set = pod
        .text_at("metadata.name")?
        .rsplit_once('-')
        .filter(|(_, ordinal)| ordinal.parse::<u32>().is_ok());
    let is_adopted = |(set, _)| {
        !matches!(
            view.review
                .namespace
                .get(STATEFUL_SETS.api_version, STATEFUL_SETS.kind, set),
            Ok(None)
        )
    };
    Ok(!set.is_some_and(is_adopted))
}
