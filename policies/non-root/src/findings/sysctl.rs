//! The pod sets a sysctl that is not known to be safe.

use policy::{Finding, Findings, Plain, RuleError};
use serde_json::json;
use workload::FieldError;
use workload::edit::Edit;
use workload::sysctl::SAFE;

use crate::View;
use crate::controls::Scope;
use crate::pod::Context;

const WORDS: Plain<'_> = Plain {
    reason: "must not set an unsafe sysctl",
    why: "such a setting can harm other pods and the node",
    fix: "remove the sysctl",
};

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    view.restricted(Scope::Pods, findings, unsafe_sysctls)
}

fn unsafe_sysctls(pod: &Context<'_>) -> Result<Vec<Finding>, FieldError> {
    let mut findings = Vec::new();
    for sysctl in pod.node.items_at("sysctls")? {
        let name = sysctl.text_at("name")?;
        if !SAFE.contains(&name) {
            let words = WORDS.with(json!({ "sysctl": name }));
            let finding = pod.finding(&sysctl.get("name")?, words).about(name);
            findings.push(finding.suggest(vec![Edit::remove(sysctl.path())]));
        }
    }
    Ok(findings)
}
