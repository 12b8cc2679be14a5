//! Quorate cannot tell which members the topology spread constraint selects.

use policy::{Findings, RuleError};

use crate::cause::Cause;
use crate::view::View;

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    view.report_selectors(findings, true, Cause::unproven)
}
