//! The vendor of the system advises against a liveness probe.

use policy::{Findings, Level, Plain, RuleError};
use serde_json::json;
use workload::edit::Edit;

use crate::liveness::Concern;
use crate::probe::Kind;
use crate::view::View;

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    Concern::report(view, findings, |container, _, concern| {
        let Concern::NotAdvised { system, vendor } = concern else {
            return Ok(None);
        };
        let path = Kind::Liveness.path("");
        let name = system.name;
        let words = Plain {
            reason: &format!("has a livenessProbe, but the vendor of {name} advises against one"),
            why: vendor.note,
            fix: "",
        };
        let words = words.with(json!({ "system": system.id }));
        let finding = container.error(Kind::Liveness, path, words, &[Edit::remove(path)]);
        Ok(Some(finding.level(Level::Warning).practice()))
    })
}
