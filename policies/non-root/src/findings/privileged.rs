//! The container is privileged.

use policy::{Findings, Plain, RuleError};

use crate::View;
use crate::controls::Scope;
use crate::words::{NODE, REMOVE_OR_EXEMPT};

const WORDS: Plain<'_> = Plain {
    reason: "must not be privileged",
    why: NODE,
    fix: REMOVE_OR_EXEMPT,
};

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    view.restricted(Scope::Containers, findings, |context| {
        context.not("privileged", true, WORDS)
    })
}
