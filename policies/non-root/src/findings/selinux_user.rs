//! The container sets an SELinux user.

use policy::{Findings, Plain, RuleError};

use crate::View;
use crate::controls::Scope;
use crate::words::SELINUX;

const WORDS: Plain<'_> = Plain {
    reason: "must not set an SELinux user",
    why: SELINUX,
    fix: "remove the user from seLinuxOptions",
};

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    view.restricted(Scope::All, findings, |context| {
        context.one_of("seLinuxOptions.user", &[""], WORDS)
    })
}
