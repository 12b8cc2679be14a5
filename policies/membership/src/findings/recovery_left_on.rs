//! A switch for a recovery is on for each start of each member.

use policy::{Findings, Level, RuleError};

use crate::{View, fault};

#[expect(clippy::unnecessary_wraps, reason = "the form of all rules")]
pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    fault::report(view, findings, Level::Error);
    Ok(())
}
