//! The container has an SELinux type that is not for containers.

use policy::{Findings, Plain, RuleError};

use crate::View;
use crate::controls::Scope;
use crate::words::SELINUX;

const TYPES: [&str; 5] = [
    "",
    "container_t",
    "container_init_t",
    "container_kvm_t",
    "container_engine_t",
];

const WORDS: Plain<'_> = Plain {
    reason: "must have an SELinux type for containers",
    why: SELINUX,
    fix: "remove the type from seLinuxOptions",
};

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    view.restricted(Scope::All, findings, |context| {
        context.one_of("seLinuxOptions.type", &TYPES, WORDS)
    })
}
