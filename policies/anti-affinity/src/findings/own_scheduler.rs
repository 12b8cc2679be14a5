//! Another scheduler than that of Kubernetes places the members.

use policy::{Findings, Plain, RuleError};

use crate::view::View;

const WORDS: Plain<'_> = Plain {
    reason: "schedulerName names another scheduler, which may place the members by other rules",
    why: "",
    fix: "make sure that the scheduler obeys required podAntiAffinity terms and topologySpreadConstraints",
};

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    let scheduler = view.placement.pod.get("schedulerName")?;
    if scheduler
        .string()?
        .is_some_and(|name| name != "default-scheduler")
    {
        findings.push(view.warning(&scheduler, WORDS, Vec::new()));
    }
    Ok(())
}
