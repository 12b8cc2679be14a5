//! The container has no startup probe.

use policy::{Findings, RuleError, Words};
use serde::Serialize;

use crate::missing;
use crate::probe::Kind;
use crate::view::View;

#[derive(Serialize)]
struct MissingStartup;

impl Words for MissingStartup {
    fn reason(&self) -> String {
        "has no startupProbe".to_owned()
    }

    fn why(&self) -> String {
        "a slow start counts as a failure".to_owned()
    }

    fn fix(&self) -> String {
        "add a startupProbe that allows for the slowest start".to_owned()
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    missing::report(view, findings, Kind::Startup, |_| MissingStartup)
}
