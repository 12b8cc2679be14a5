//! The container adds a capability other than `NET_BIND_SERVICE`.

use policy::{Finding, Findings, Plain, RuleError};
use serde_json::json;
use workload::FieldError;

use crate::View;
use crate::controls::Scope;
use crate::pod::Context;
use crate::words::{CAPABILITIES, REMOVE_OR_EXEMPT};

const WORDS: Plain<'_> = Plain {
    reason: "must not add a capability other than NET_BIND_SERVICE",
    why: CAPABILITIES,
    fix: REMOVE_OR_EXEMPT,
};

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    view.restricted(Scope::LinuxContainers, findings, capabilities_added)
}

fn capabilities_added(context: &Context<'_>) -> Result<Vec<Finding>, FieldError> {
    let mut findings = Vec::new();
    for item in context.node.items_at("capabilities.add")? {
        let capability = item.string()?.unwrap_or_default();
        if capability != "NET_BIND_SERVICE" {
            // Each has its own subject, so that an UPDATE cannot replace one by another.
            let subject = format!("{}/{capability}", context.name());
            let words = WORDS.with(json!({ "capability": capability }));
            findings.push(context.finding(&item, words).about(subject));
        }
    }
    Ok(findings)
}
