//! The pod sets a sysctl that is not known to be safe.

use policy::{Finding, Findings, RuleError, Words};
use serde::Serialize;
use workload::FieldError;
use workload::edit::Edit;
use workload::sysctl::SAFE;

use crate::View;
use crate::controls::Scope;
use crate::pod::Context;

#[derive(Serialize)]
struct Sysctl<'a> {
    sysctl: &'a str,
}

impl Words for Sysctl<'_> {
    fn reason(&self) -> String {
        "must not set an unsafe sysctl".to_owned()
    }

    fn why(&self) -> String {
        "such a setting can harm other pods and the node".to_owned()
    }

    fn fix(&self) -> String {
        "remove the sysctl".to_owned()
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    view.restricted(Scope::Pods, findings, unsafe_sysctls)
}

fn unsafe_sysctls(pod: &Context<'_>) -> Result<Vec<Finding>, FieldError> {
    let mut findings = Vec::new();
    for sysctl in pod.node.items_at("sysctls")? {
        let name = sysctl.text_at("name")?;
        if !SAFE.contains(&name) {
            let finding = pod
                .finding(&sysctl.get("name")?, Sysctl { sysctl: name })
                .about(name);
            findings.push(finding.suggest(vec![Edit::remove(sysctl.path())]));
        }
    }
    Ok(findings)
}
