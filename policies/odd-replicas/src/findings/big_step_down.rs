//! The request removes more members at once than the ensemble tolerates.

use policy::{Findings, RuleError, Words};
use serde::Serialize;

use crate::count::majority_needed;
use crate::view::View;

#[derive(Serialize)]
struct BigStepDown {
    removed: i64,
    before: i64,
    tolerated: i64,
    /// The number of members that vote on the same data, if these are not all.
    group: Option<i64>,
}

impl Words for BigStepDown {
    fn reason(&self) -> String {
        let Self {
            removed,
            before,
            tolerated,
            ..
        } = self;
        if *tolerated == 0 {
            return format!(
                "this change removes {removed} of {before} members, but the others need all {before}"
            );
        }
        format!(
            "this change removes {removed} of {before} members at once, but the others keep working only if at most {tolerated} leave"
        )
    }

    fn why(&self) -> String {
        match self.group {
            Some(policy::quorum::ERASURE_SET..) => {
                "its parity cannot replace that many members".to_owned()
            }
            Some(group) => format!(
                "each piece of data has {group} replicas, and may lose the majority of them"
            ),
            None => {
                format!(
                    "the members that are left still count all {}; {}",
                    self.before,
                    majority_needed(self.before)
                )
            }
        }
    }

    fn fix(&self) -> String {
        if self.tolerated == 0 {
            return "first remove the member from the ensemble with the system's own command; or scale to 0, which is a shutdown"
                .to_owned();
        }
        format!(
            "remove at most {} at a time, and wait until the others are ready",
            self.tolerated
        )
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    if let Some(count) = view.count()
        && let Some((removed, before, tolerated)) = count.big_step()
    {
        let words = BigStepDown {
            removed,
            before,
            tolerated,
            group: count.group(),
        };
        findings.push(count.finding(words).measure(removed));
    }
    Ok(())
}
