//! The topology spread constraint selects no member.

use policy::{Findings, RuleError};

use crate::view::View;

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    for flaw in view.flaws()?.iter().filter(|flaw| flaw.is_constraint) {
        let reason = flaw
            .cause
            .selects_nothing()
            .map(|selects| format!("{} {selects}", flaw.noun()));
        findings.extend(reason.map(|reason| view.shared_node(flaw, reason)));
    }
    Ok(())
}
