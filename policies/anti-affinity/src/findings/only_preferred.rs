//! The scheduler may ignore the rule that keeps the members on different nodes.

use policy::{Findings, RuleError};

use crate::cause::Cause;
use crate::view::View;

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    for flaw in view.flaws()? {
        if let Cause::OnlyPreferred = flaw.cause {
            let reason = "the anti-affinity is only a preference: the scheduler may still put several members on one node";
            // Many charts prefer different nodes on purpose, so that small clusters can run them.
            let finding = view.shared_node(flaw, reason).practice();
            let measure = finding.measure - 1;
            findings.push(finding.measure(measure));
        }
    }
    Ok(())
}
