//! An autoscaler sets the number of members.

use policy::{Findings, RuleError, Words};
use serde::Serialize;

use crate::view::{Judged, View};

#[derive(Serialize)]
struct AutoscaledMembers {
    least: i64,
    most: i64,
}

impl Words for AutoscaledMembers {
    fn reason(&self) -> String {
        format!(
            "an autoscaler can choose from {} to {} voting members",
            self.least, self.most
        )
    }

    fn why(&self) -> String {
        "an autoscaler also sets even numbers, and removes several members at once".to_owned()
    }

    fn fix(&self) -> String {
        "remove the autoscaler, or set minReplicas and maxReplicas to the same odd number; more voting members do not share the load"
            .to_owned()
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    if let Judged::Range { least, most } = &view.judged {
        let words = AutoscaledMembers {
            least: *least,
            most: most.now,
        };
        findings.push(most.finding(words).measure(most.now - least));
    }
    Ok(())
}
