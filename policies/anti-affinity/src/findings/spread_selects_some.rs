//! The topology spread constraint selects only some of the members.

use policy::{Findings, RuleError};

use crate::cause::Cause;
use crate::view::View;

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    for flaw in view.flaws()?.iter().filter(|flaw| flaw.is_constraint) {
        if let Cause::SomeMembers { selected } = flaw.cause {
            let reason = format!(
                "{} selects only {selected} of {} members",
                flaw.noun(),
                view.placement.set.replicas
            );
            findings.push(view.shared_node(flaw, reason));
        }
    }
    Ok(())
}
