//! Every member has its own value of a label in `matchLabelKeys`.

use policy::{Findings, RuleError};

use crate::cause::Cause;
use crate::view::View;

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    for flaw in view.flaws()? {
        if let Cause::KeyPerMember { key } = &flaw.cause {
            let reason = format!(
                "every member has its own value of {key}, so {} selects no other member",
                flaw.noun()
            );
            findings.push(view.shared_node(flaw, reason));
        }
    }
    Ok(())
}
