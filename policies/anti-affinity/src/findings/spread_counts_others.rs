//! The topology spread constraint also counts pods of other workloads.

use policy::{Findings, RuleError};

use crate::cause::Cause;
use crate::domain;
use crate::view::View;

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    for flaw in view.flaws()? {
        if let Cause::OtherPods {
            topology_key,
            workload: Some(workload),
        } = &flaw.cause
        {
            let domain = domain::name(topology_key);
            let reason = format!(
                "the spread constraint also counts the pods of {workload}, so that members may share a {domain}"
            );
            findings.push(view.shared_node(flaw, reason));
        }
    }
    Ok(())
}
