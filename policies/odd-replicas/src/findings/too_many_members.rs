//! There are more members than the settings allow.

use policy::quorum::majority;
use policy::{Findings, RuleError, Words};
use serde::Serialize;

use crate::count::Remedy;
use crate::view::View;

#[derive(Serialize)]
struct TooManyMembers {
    members: i64,
    most: i64,
    remedy: Remedy,
}

impl Words for TooManyMembers {
    fn reason(&self) -> String {
        format!(
            "{} members are more than the {} that the policy's settings allow",
            self.members, self.most
        )
    }

    fn why(&self) -> String {
        format!(
            "every write waits for {} of {} members",
            majority(self.members),
            self.members
        )
    }

    fn fix(&self) -> String {
        self.remedy.text()
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    if let Some(count) = view.count()
        && let Some(most) = view.settings.exceeded(count)
    {
        let remedy = count.remedy(view.settings.highest_allowed(most));
        findings.push(
            count
                .finding(TooManyMembers {
                    members: count.now,
                    most,
                    remedy,
                })
                .measure(count.now),
        );
    }
    Ok(())
}
