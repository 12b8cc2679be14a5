//! The anti-affinity term selects no member.

use policy::{Findings, RuleError};

use crate::cause::Cause;
use crate::view::View;

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    view.report_selectors(findings, false, Cause::selects_nothing)
}
