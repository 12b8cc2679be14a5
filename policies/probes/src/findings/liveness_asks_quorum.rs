//! The liveness probe fails if the cluster has no majority.

use policy::{Findings, Plain, RuleError};
use serde_json::json;

use crate::liveness::{Concern, ask_port};
use crate::probe::Kind;
use crate::view::View;

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    Concern::report(view, findings, |container, liveness, concern| {
        let Concern::AsksQuorum { system, field } = concern else {
            return Ok(None);
        };
        let right = container.right_liveness();
        let edits = ask_port(view, container, liveness)?;
        let words = Plain {
            reason: "has a livenessProbe that fails if the cluster has no majority",
            why: "if the majority is lost, the members that are left are restarted again and again",
            fix: right.unwrap_or("check only this member, such as whether its port answers"),
        };
        let words = words.with(json!({ "system": system.id }));
        let path = Kind::Liveness.path(field);
        Ok(Some(container.error(Kind::Liveness, path, words, &edits)))
    })
}
