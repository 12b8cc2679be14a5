//! There are fewer members than the settings require.

use policy::quorum::tolerance;
use policy::{Findings, RuleError, Words};
use serde::Serialize;

use crate::count::{Remedy, Wrong, majority_needed, survival};
use crate::view::View;

#[derive(Serialize)]
struct TooFewMembers {
    members: i64,
    least: i64,
    remedy: Remedy,
}

impl Words for TooFewMembers {
    fn reason(&self) -> String {
        format!(
            "{}; at least {} members are required",
            survival(self.members),
            self.least
        )
    }

    fn why(&self) -> String {
        match tolerance(self.members) {
            0 => "when one member fails or its node is drained, the system stops".to_owned(),
            _ => majority_needed(self.members),
        }
    }

    fn fix(&self) -> String {
        self.remedy.text()
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    let Some(count) = view
        .count()
        .filter(|count| view.settings.wrong(count) == Some(Wrong::TooFew))
    else {
        return Ok(());
    };
    let remedy = view.settings.correction(count);
    let finding = count.finding(TooFewMembers {
        members: count.now,
        least: view.settings.min,
        remedy,
    });
    let finding = finding.measure(-count.now);
    // A single member is often meant: for development, or for data that can be lost.
    let finding = if count.now == 1 {
        finding.practice()
    } else {
        finding
    };
    findings.push(view.settings.correctable(count, finding));
    Ok(())
}
