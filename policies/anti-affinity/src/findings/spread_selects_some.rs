//! The topology spread constraint selects only some of the members.

use policy::{Findings, RuleError};

use crate::view::View;

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    let members = view.placement.set.replicas;
    view.report_selectors(findings, true, |cause| cause.selects_some(members))
}
