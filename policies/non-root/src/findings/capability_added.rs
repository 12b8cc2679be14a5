//! The container adds a capability other than `NET_BIND_SERVICE`.

use policy::{Finding, Findings, RuleError, Words};
use serde::Serialize;
use workload::FieldError;

use crate::View;
use crate::controls::Scope;
use crate::pod::Context;
use crate::words::{CAPABILITIES, REMOVE_OR_EXEMPT};

#[derive(Serialize)]
struct CapabilityAdded<'a> {
    capability: &'a str,
}

impl Words for CapabilityAdded<'_> {
    fn reason(&self) -> String {
        "must not add a capability other than NET_BIND_SERVICE".to_owned()
    }

    fn why(&self) -> String {
        CAPABILITIES.to_owned()
    }

    fn fix(&self) -> String {
        REMOVE_OR_EXEMPT.to_owned()
    }
}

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
            findings.push(
                context
                    .finding(&item, CapabilityAdded { capability })
                    .about(subject),
            );
        }
    }
    Ok(findings)
}
