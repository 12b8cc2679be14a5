//! The settings of a system let no member be missing.

use policy::{Findings, Level, Plain, RuleError};
use serde_json::json;
use workload::launch::Traces;

use crate::{View, spare};

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    let review = view.review;
    if review.kind() != policy::cluster::STATEFUL_SETS.kind {
        return Ok(());
    }
    let replicas = review.members()?.replicas;
    if replicas < 2 {
        return Ok(());
    }

    for launch in view.launches.servers()? {
        let lacking = |members| {
            let limits = spare::limits(&launch, &Traces::new(&launch, members), members, true);
            limits.into_iter().find(|limit| limit.spare == Some(0))
        };
        // Other StatefulSets can have more members, but to list them costs a look-up.
        if lacking(replicas).is_none() {
            continue;
        }
        let Some(limit) = lacking(review.all_members()?) else {
            continue;
        };
        let Some(found) = limit.found else { continue };

        let container = launch.container();
        let words = Plain {
            reason: &format!("in container \"{}\", {}", container.name, limit.reason),
            why: "each drain, update or failed node stops this until the member is back",
            fix: limit.fix,
        };
        let facts = json!({ "container": container.name, "setting": found.name.name() });
        let finding = review.error_at(&found.place, found.value.into(), words.with(facts));
        findings.push(finding.about_container(container).level(Level::Warning));
    }
    Ok(())
}
