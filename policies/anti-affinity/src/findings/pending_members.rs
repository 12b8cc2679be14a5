//! The template allows too few nodes or zones for its own rules, so some members are never placed.

use policy::{Findings, Plain, RuleError};
use serde_json::json;

use crate::capacity::Topology;
use crate::view::View;

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    if let Some(shortage) = view.placement.shortage(Topology::default())? {
        let field = view.object.follow(shortage.path)?;
        let (members, placed) = (view.placement.set.replicas, shortage.placed);
        let words = Plain {
            reason: &shortage.reason,
            why: "the other members stay Pending, so the system tolerates fewer failures and updates never finish",
            fix: &shortage.fix,
        };
        let words = words.with(json!({ "members": members, "placed": placed }));
        findings.push(view.error(&field, words).measure(members - placed));
    }
    Ok(())
}
