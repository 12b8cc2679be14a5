//! Another scheduler than that of Kubernetes places the members.

use policy::{Findings, RuleError, Words};
use serde::Serialize;

use crate::view::View;

#[derive(Serialize)]
struct OwnScheduler;

impl Words for OwnScheduler {
    fn reason(&self) -> String {
        "schedulerName names another scheduler, which may place the members by other rules"
            .to_owned()
    }

    fn fix(&self) -> String {
        "make sure that the scheduler obeys required podAntiAffinity terms and topologySpreadConstraints".to_owned()
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    let scheduler = view.placement.pod.get("schedulerName")?;
    if scheduler
        .string()?
        .is_some_and(|name| name != "default-scheduler")
    {
        findings.push(view.warning(&scheduler, OwnScheduler, Vec::new()));
    }
    Ok(())
}
