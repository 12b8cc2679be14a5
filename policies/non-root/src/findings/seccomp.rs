//! The seccomp profile is `Unconfined`.

use policy::{Findings, Plain, RuleError};

use crate::View;
use crate::controls::Scope;
use crate::words::SECCOMP;

const WORDS: Plain<'_> = Plain {
    reason: "must have a seccomp profile",
    why: SECCOMP,
    fix: "set seccompProfile.type to RuntimeDefault",
};

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    view.restricted(Scope::All, findings, |context| {
        context.one_of(
            "seccompProfile.type",
            &["RuntimeDefault", "Localhost"],
            WORDS,
        )
    })
}
