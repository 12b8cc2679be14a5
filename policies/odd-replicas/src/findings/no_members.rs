//! The request leaves no member, and the settings do not allow a shutdown.

use policy::{Findings, Plain, RuleError};

use crate::view::View;

const WORDS: Plain<'_> = Plain {
    reason: "no member is left",
    why: "the policy's settings do not allow a shutdown (allowZero: false)",
    fix: "delete the StatefulSet if nobody needs it, else keep its members",
};

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    let empty = view
        .count()
        .filter(|count| count.now == 0 && !view.settings.allow_zero);
    findings.extend(empty.map(|count| count.finding(WORDS)));
    Ok(())
}
