//! `runAsNonRoot` is `false`.

use policy::{Findings, Plain, RuleError};

use crate::View;
use crate::controls::Scope;
use crate::words::{CHOOSE_USER, ROOT};

const WORDS: Plain<'_> = Plain {
    reason: "must not set runAsNonRoot to false, which allows root",
    why: ROOT,
    fix: CHOOSE_USER,
};

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    if view.allows_root {
        return Ok(());
    }
    view.each(Scope::All, findings, |context| {
        context.not("runAsNonRoot", false, WORDS)
    })
}
