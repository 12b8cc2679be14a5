//! The list of members names the pods by another Service than `spec.serviceName`.

use policy::ensemble::host;
use policy::{Findings, RuleError, Words};
use serde::Serialize;

use crate::View;

#[derive(Serialize)]
struct WrongService<'a> {
    setting: &'a str,
    host: &'a str,
    listed: &'a str,
    service: &'a str,
}

impl Words for WrongService<'_> {
    fn reason(&self) -> String {
        let Self {
            setting,
            host,
            service,
            ..
        } = self;
        format!("{setting} has the name {host}, but spec.serviceName is {service}")
    }

    fn why(&self) -> String {
        "only that Service gives the pods names in DNS, so no member finds another one".to_owned()
    }

    fn fix(&self) -> String {
        let Self {
            listed, service, ..
        } = self;
        format!(
            "replace the Service {listed} by {service} in the names of the pods; {service} must be a headless Service"
        )
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    let Some(ensemble) = &view.ensemble else {
        return Ok(());
    };
    let service = view.review.object.text_at("spec.serviceName")?;
    if service.is_empty() || service.contains('$') || view.pod.get("hostAliases")?.is_present() {
        return Ok(());
    }
    for list in ensemble.lists() {
        let hosts = || list.entries.iter().map(|(_, entry)| host(entry));
        // Pods of the same name can run in other clusters, with other Services.
        if hosts().any(|host| host.split('.').nth(1) == Some(service)) {
            continue;
        }
        let host = hosts().next().unwrap_or_default();
        let listed = match host.split('.').collect::<Vec<_>>()[..] {
            [_, listed, _, "svc", ..] => listed,
            // A short name can also be that of a Service for each pod, with its namespace.
            [pod, listed] | [pod, listed, _]
                if listed != view.review.namespace.name()
                    && ensemble.service(pod).is_none()
                    && ensemble.service(listed).is_some() =>
            {
                listed
            }
            _ => continue,
        };
        let words = WrongService {
            setting: list.setting.name.name(),
            host,
            listed,
            service,
        };
        findings.push(ensemble.members[list.member].finding(&list.setting, view.review, words));
    }
    Ok(())
}
