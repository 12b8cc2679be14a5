//! The container has no startup probe.

use policy::{Findings, Plain, RuleError};

use crate::missing;
use crate::probe::Kind;
use crate::view::View;

const WORDS: Plain<'_> = Plain {
    reason: "has no startupProbe",
    why: "a slow start counts as a failure",
    fix: "add a startupProbe that allows for the slowest start",
};

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    missing::report(view, findings, Kind::Startup, |_| WORDS)
}
