//! The container sets an SELinux role.

use policy::{Findings, Plain, RuleError};

use crate::View;
use crate::controls::Scope;
use crate::words::SELINUX;

const WORDS: Plain<'_> = Plain {
    reason: "must not set an SELinux role",
    why: SELINUX,
    fix: "remove the role from seLinuxOptions",
};

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    view.restricted(Scope::All, findings, |context| {
        context.one_of("seLinuxOptions.role", &[""], WORDS)
    })
}
