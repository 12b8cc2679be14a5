//! Nothing tells the members how to find each other.

use policy::{Finding, Findings, Problem, RuleError, Words};
use serde::Serialize;
use workload::catalogue::topic;
use workload::launch::Answer;

use crate::View;

#[derive(Serialize)]
struct NoPeerDiscovery<'a> {
    container: &'a str,
    members: i64,
    #[serde(skip)]
    fix: &'static str,
}

impl Words for NoPeerDiscovery<'_> {
    fn reason(&self) -> String {
        let Self {
            container, members, ..
        } = self;
        format!(
            "container \"{container}\" has no peer discovery, so its {members} pods do not form a cluster"
        )
    }

    fn why(&self) -> String {
        "unless you join them by hand, each pod is a broker of its own, and no queue has a copy"
            .to_owned()
    }

    fn fix(&self) -> String {
        self.fix.to_owned()
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    let Some(ensemble) = &view.ensemble else {
        return Ok(());
    };
    for member in &ensemble.members {
        let Some(setting) = member.system.setting(topic::DISCOVERY) else {
            continue;
        };
        // An operator may join them.
        let has_owner = !view
            .review
            .object
            .items_at("metadata.ownerReferences")?
            .is_empty();
        if has_owner || !matches!(member.launch.setting(setting), Answer::Default("")) {
            continue;
        }

        let container = &member.container;
        let words = NoPeerDiscovery {
            container: container.name,
            members: ensemble.set.replicas,
            fix: setting.fix,
        };
        let finding = Finding::warning(container.node.path(), Problem::Required, words);
        findings.push(
            finding
                .about(container.name)
                .in_container(container.name, container.image),
        );
    }
    Ok(())
}
