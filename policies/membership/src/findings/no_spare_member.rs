//! The settings of a system let no member be missing.

use policy::{Findings, Level, RuleError, Words};
use serde::Serialize;
use workload::launch::Traces;

use crate::{View, spare};

#[derive(Serialize)]
struct NoSpareMember<'a> {
    container: &'a str,
    setting: &'static str,
    #[serde(skip)]
    reason: String,
    #[serde(skip)]
    fix: &'static str,
}

impl Words for NoSpareMember<'_> {
    fn reason(&self) -> String {
        format!("in container \"{}\", {}", self.container, self.reason)
    }

    fn why(&self) -> String {
        "each drain, update or failed node stops this until the member is back".to_owned()
    }

    fn fix(&self) -> String {
        self.fix.to_owned()
    }
}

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

        let (name, image) = (launch.container().name, launch.container().image);
        let words = NoSpareMember {
            container: name,
            setting: found.name.name(),
            reason: limit.reason,
            fix: limit.fix,
        };
        let finding = review.error_at(&found.place, found.value.into(), words);
        let finding = finding.about(name).in_container(name, image);
        findings.push(finding.level(Level::Warning));
    }
    Ok(())
}
