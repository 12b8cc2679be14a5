//! The vendor of the system advises against a liveness probe.

use policy::{Findings, Level, RuleError, Words};
use serde::Serialize;
use workload::edit::Edit;

use crate::liveness::Concern;
use crate::probe::Kind;
use crate::view::View;

#[derive(Serialize)]
struct NotAdvised {
    system: &'static str,
    #[serde(skip)]
    name: &'static str,
    /// The vendor's reason.
    #[serde(skip)]
    why: &'static str,
}

impl Words for NotAdvised {
    fn reason(&self) -> String {
        format!(
            "has a livenessProbe, but the vendor of {} advises against one",
            self.name
        )
    }

    fn why(&self) -> String {
        self.why.to_owned()
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    Concern::report(view, findings, |container, _, concern| {
        let Concern::NotAdvised { system, vendor } = concern else {
            return Ok(None);
        };
        let path = Kind::Liveness.path("");
        let words = NotAdvised {
            system: system.id,
            name: system.name,
            why: vendor.note,
        };
        let finding = container.error(Kind::Liveness, path, words, &[Edit::remove(path)]);
        Ok(Some(finding.level(Level::Warning).practice()))
    })
}
