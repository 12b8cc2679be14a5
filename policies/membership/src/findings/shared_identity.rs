//! All members have the same name or number.

use policy::quorum::all_members;
use policy::{Findings, RuleError, Words};
use serde::Serialize;
use workload::catalogue::{Setting, topic};
use workload::quote::Quote;

use crate::View;

#[derive(Serialize)]
struct SharedIdentity {
    container: String,
    setting: &'static str,
    value: String,
    members: i64,
    /// The way to replace a value in a file, if the catalogue knows one.
    #[serde(skip)]
    fix_of_file: Option<&'static str>,
}

impl Words for SharedIdentity {
    fn reason(&self) -> String {
        let Self {
            container,
            setting,
            value,
            members,
            ..
        } = self;
        format!(
            "container \"{container}\" has the same {setting} in {}: {value}",
            all_members(*members)
        )
    }

    fn why(&self) -> String {
        "members tell each other apart by this value, so they do not form a cluster".to_owned()
    }

    fn fix(&self) -> String {
        if let Some(fix) = self.fix_of_file {
            return fix.to_owned();
        }
        "derive the value from the name or the number of the pod, and use the same in the list of members; pods count from 0"
            .to_owned()
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    let Some(ensemble) = &view.ensemble else {
        return Ok(());
    };
    for member in &ensemble.members {
        let Some(identity) = member.system.setting(topic::IDENTITY) else {
            continue;
        };
        let Some(found) = member.shared_by(identity) else {
            continue;
        };

        let words = SharedIdentity {
            container: member.container.name.to_owned(),
            setting: found.name.name(),
            value: Quote::addresses(&found.value).into(),
            members: ensemble.set.replicas,
            fix_of_file: Some(identity.fix)
                .filter(|fix| !fix.is_empty() && matches!(found.name, Setting::Key(_))),
        };
        findings.push(member.finding(&found, view.review, words));
    }
    Ok(())
}
