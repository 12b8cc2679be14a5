//! All members advertise the same address.

use policy::ensemble::host;
use policy::{Findings, RuleError, Words};
use serde::Serialize;
use workload::catalogue::topic;
use workload::quote::Quote;

use crate::View;

#[derive(Serialize)]
struct SharedAddress<'a> {
    container: &'a str,
    setting: &'a str,
    value: String,
    service: &'a str,
}

impl Words for SharedAddress<'_> {
    fn reason(&self) -> String {
        let Self {
            container,
            setting,
            value,
            ..
        } = self;
        format!("container \"{container}\" has the same {setting} in each member: {value}")
    }

    fn why(&self) -> String {
        "clients and other brokers do not reach the leader of a partition".to_owned()
    }

    fn fix(&self) -> String {
        let Self { service, .. } = self;
        format!(
            "use the host $(POD_NAME).{service}; above it, set the variable POD_NAME from the field metadata.name"
        )
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    let Some(ensemble) = &view.ensemble else {
        return Ok(());
    };
    for member in &ensemble.members {
        let Some(setting) = member.system.setting(topic::ADVERTISED_ADDRESSES) else {
            continue;
        };
        let Some(found) = member.shared_by(setting) else {
            continue;
        };

        let counts = |entry: &&str| {
            setting
                .except
                .is_none_or(|except| !entry.starts_with(except))
        };
        let hosts: Vec<&str> = found.value.split(',').filter(counts).map(host).collect();
        if !hosts.is_empty() && hosts.into_iter().all(is_fixed) {
            let words = SharedAddress {
                container: member.container.name,
                setting: found.name.name(),
                value: Quote::addresses(&found.value).to_string(),
                service: view.review.object.text_at("spec.serviceName")?,
            };
            findings.push(member.finding(&found, view.review, words));
        }
    }
    Ok(())
}

/// Returns whether a host is the same for all members. Without a host, a member advertises its own. Capitals are a placeholder.
fn is_fixed(host: &str) -> bool {
    !host.is_empty()
        && !host.contains(|letter: char| letter.is_ascii_uppercase() || matches!(letter, '_' | '%'))
}
