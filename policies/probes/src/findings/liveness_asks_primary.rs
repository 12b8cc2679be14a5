//! The liveness probe succeeds only on the primary.

use policy::{Findings, Plain, RuleError};
use serde_json::json;

use crate::liveness::{Concern, ask_port};
use crate::probe::Kind;
use crate::view::View;

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    Concern::report(view, findings, |container, liveness, concern| {
        let Concern::AsksPrimary {
            wants_replica,
            system,
            field,
        } = concern
        else {
            return Ok(None);
        };
        let edits = ask_port(view, container, liveness)?;
        let (result, members) = if wants_replica {
            ("fails", "each new primary is")
        } else {
            ("succeeds only", "all other members are")
        };
        let words = Plain {
            reason: &format!("has a livenessProbe that {result} on the primary"),
            why: &format!("{members} restarted again and again"),
            fix: "check whether this member works, such as whether its port answers",
        };
        let words = words.with(json!({ "system": system.id }));
        let path = Kind::Liveness.path(field);
        Ok(Some(container.error(Kind::Liveness, path, words, &edits)))
    })
}
