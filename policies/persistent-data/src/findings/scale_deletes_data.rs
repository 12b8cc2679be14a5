//! A scale to 0, which stops the system, deletes all its data.

use policy::quorum::all_members;
use policy::{Finding, Findings, Plain, RuleError};
use serde_json::json;
use workload::edit::Edit;

use crate::View;

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    let spec = view.review.object.get("spec")?;
    let policy = spec.dig("persistentVolumeClaimRetentionPolicy.whenScaled")?;
    let has_claims = !spec.items_at("volumeClaimTemplates")?.is_empty();
    if view.quorum.votes() && has_claims && policy.string()? == Some("Delete") {
        let all = all_members(view.members.into());
        let words = Plain {
            reason: "a scale to fewer members deletes the volumes of the others",
            why: &format!("if you stop the system by a scale to 0, the data of {all} is lost"),
            fix: "set whenScaled: Retain",
        };
        let words = words.with(json!({ "members": view.members }));
        let finding = Finding::warning_about(&policy, words).resting_on(&view.quorum);
        findings.push(finding.suggest(vec![Edit::set(policy.path(), "Retain")]));
    }
    Ok(())
}
