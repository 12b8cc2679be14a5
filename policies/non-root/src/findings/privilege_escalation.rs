//! `allowPrivilegeEscalation` is not `false`.

use policy::{Finding, Findings, Plain, RuleError};
use workload::FieldError;
use workload::edit::Edit;

use crate::View;
use crate::controls::Scope;
use crate::pod::Context;

const WORDS: Plain<'_> = Plain {
    reason: "must not allow privilege escalation",
    why: "a program such as sudo can then make a process root",
    fix: "set allowPrivilegeEscalation: false, and remove privileged and CAP_SYS_ADMIN if they are set",
};

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    view.restricted(Scope::LinuxContainers, findings, privilege_escalation)
}

fn privilege_escalation(context: &Context<'_>) -> Result<Vec<Finding>, FieldError> {
    let field = context.node.get("allowPrivilegeEscalation")?;
    if field.boolean()? == Some(false) {
        return Ok(Vec::new());
    }
    // `ValidateSecurityContext` in `pkg/apis/core/validation/validation.go` refuses `false` beside these two.
    let is_refused = context.is_privileged()?
        || context
            .node
            .strings_at("capabilities.add")?
            .contains(&"CAP_SYS_ADMIN");
    let edits = if field.is_present() || is_refused {
        Vec::new()
    } else {
        vec![Edit::set(field.path(), false)]
    };
    Ok(vec![context.finding(&field, WORDS).fix(edits)])
}
