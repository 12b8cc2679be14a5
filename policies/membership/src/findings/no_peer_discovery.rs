//! Nothing tells the members how to find each other.

use policy::{Finding, Findings, Plain, Problem, RuleError};
use serde_json::json;
use workload::catalogue::topic;
use workload::launch::Answer;

use crate::View;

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
        let (name, members) = (container.name, ensemble.set.replicas);
        let words = Plain {
            reason: &format!(
                "container \"{name}\" has no peer discovery, so its {members} pods do not form a cluster"
            ),
            why: "unless you join them by hand, each pod is a broker of its own, and no queue has a copy",
            fix: setting.fix,
        };
        let words = words.with(json!({ "container": name, "members": members }));
        let finding = Finding::warning(container.node.path(), Problem::Required, words);
        findings.push(finding.about_container(container));
    }
    Ok(())
}
