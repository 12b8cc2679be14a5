//! The list names members that do not exist.

use policy::{Findings, Level, RuleError, Words};
use serde::Serialize;

use crate::View;

#[derive(Serialize)]
struct SurplusInList {
    container: String,
    setting: &'static str,
    members: i64,
    /// The first member that does not exist.
    surplus: String,
}

impl Words for SurplusInList {
    fn reason(&self) -> String {
        let Self {
            container,
            setting,
            members,
            surplus,
        } = self;
        format!(
            "container \"{container}\" names {surplus} in {setting}, but the StatefulSet has only {members} members"
        )
    }

    fn why(&self) -> String {
        "a member that does not exist counts for the majority, so the system survives fewer failures".to_owned()
    }

    fn fix(&self) -> String {
        format!(
            "remove {} from the list, or add the members that it names",
            self.surplus
        )
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    let Some(ensemble) = &view.ensemble else {
        return Ok(());
    };
    for list in ensemble.lists() {
        let surplus: Vec<i64> = list
            .ordinals
            .iter()
            .copied()
            .filter(|ordinal| !ensemble.has_member(*ordinal))
            .collect();
        let Some(first) = surplus.first() else {
            continue;
        };
        let words = SurplusInList {
            container: ensemble.members[list.member].container.name.to_owned(),
            setting: list.setting.name.name(),
            members: ensemble.set.replicas,
            surplus: ensemble.pod(*first),
        };
        let finding = ensemble.members[list.member]
            .finding(&list.setting, view.review, words)
            .level(Level::Warning);
        findings.push(finding.measure(i64::try_from(surplus.len()).unwrap_or(i64::MAX)));
    }
    Ok(())
}
