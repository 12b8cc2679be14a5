//! The request leaves no member, and the settings do not allow a shutdown.

use policy::{Findings, RuleError, Words};
use serde::Serialize;

use crate::view::View;

#[derive(Serialize)]
struct NoMembers;

impl Words for NoMembers {
    fn reason(&self) -> String {
        "no member is left".to_owned()
    }

    fn why(&self) -> String {
        "the policy's settings do not allow a shutdown (allowZero: false)".to_owned()
    }

    fn fix(&self) -> String {
        "delete the StatefulSet if nobody needs it, else keep its members".to_owned()
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    let empty = view
        .count()
        .filter(|count| count.now == 0 && !view.settings.allow_zero);
    findings.extend(empty.map(|count| count.finding(NoMembers)));
    Ok(())
}
