//! A scale to 0, which stops the system, deletes all its data.

use policy::quorum::all_members;
use policy::{Finding, Findings, Problem, RuleError, Words};
use serde::Serialize;
use workload::edit::Edit;

use crate::View;

#[derive(Serialize)]
struct ScaleDeletesData {
    members: i32,
}

impl Words for ScaleDeletesData {
    fn reason(&self) -> String {
        "a scale to fewer members deletes the volumes of the others".to_owned()
    }

    fn why(&self) -> String {
        format!(
            "if you stop the system by a scale to 0, the data of {} is lost",
            all_members(self.members.into())
        )
    }

    fn fix(&self) -> String {
        "set whenScaled: Retain".to_owned()
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    let spec = view.review.object.get("spec")?;
    let policy = spec.dig("persistentVolumeClaimRetentionPolicy.whenScaled")?;
    let has_claims = !spec.items_at("volumeClaimTemplates")?.is_empty();
    if view.quorum.votes() && has_claims && policy.string()? == Some("Delete") {
        let words = ScaleDeletesData {
            members: view.members,
        };
        let finding =
            Finding::warning(policy.path(), Problem::at(&policy), words).resting_on(&view.quorum);
        findings.push(finding.suggest(vec![Edit::set(policy.path(), "Retain")]));
    }
    Ok(())
}
