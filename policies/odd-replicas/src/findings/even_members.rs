//! The number of members is even.

use policy::quorum::tolerance;
use policy::{Findings, RuleError, Words};
use serde::Serialize;

use crate::count::{Remedy, Wrong, majority_needed, survival};
use crate::view::View;

#[derive(Serialize)]
struct EvenMembers {
    members: i64,
    remedy: Remedy,
}

impl Words for EvenMembers {
    fn reason(&self) -> String {
        format!(
            "{}, the same as {}",
            survival(self.members),
            self.members - 1
        )
    }

    fn why(&self) -> String {
        majority_needed(self.members)
    }

    fn fix(&self) -> String {
        self.remedy.text()
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    let Some(count) = view
        .count()
        .filter(|count| view.settings.wrong(count) == Some(Wrong::Even))
    else {
        return Ok(());
    };
    let words = EvenMembers {
        members: count.now,
        remedy: view.settings.correction(count),
    };
    let finding = count.finding(words).measure(-tolerance(count.now));
    // Four members survive one failure, as three do: the fourth is a waste, but no danger.
    let finding = if tolerance(count.now) > 0 {
        finding.practice()
    } else {
        finding
    };
    findings.push(view.settings.correctable(count, finding));
    Ok(())
}
