//! The container sees files in `/proc` that Kubernetes masks.

use policy::{Findings, Plain, RuleError};

use crate::View;
use crate::controls::Scope;

const WORDS: Plain<'_> = Plain {
    reason: "must not unmask /proc",
    why: "the masked files expose the node's kernel",
    fix: "remove procMount",
};

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    view.restricted(Scope::Containers, findings, |context| {
        context.one_of("procMount", &["", "Default"], WORDS)
    })
}
