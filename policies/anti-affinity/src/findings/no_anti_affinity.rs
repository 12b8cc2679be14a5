//! No rule keeps the members on different nodes.

use policy::quorum::all_members;
use policy::{Findings, RuleError};

use crate::cause::Cause;
use crate::view::View;

/// The place of a rule that is indented too far.
const MISPLACED: &str = "spec.template.spec.affinity.nodeAffinity.podAntiAffinity";

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    for flaw in view.flaws()? {
        if let Cause::NoRule = flaw.cause {
            let members = view.placement.set.replicas;
            let mut reason = all_members(members) + " may run on one node";
            if view.object.value_at(MISPLACED).is_some() {
                reason +=
                    ": podAntiAffinity is indented under nodeAffinity, where it has no effect";
            }
            findings.push(view.shared_node(flaw, reason));
        }
    }
    Ok(())
}
