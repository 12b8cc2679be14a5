//! The container does not drop all capabilities.

use policy::{Finding, Findings, Plain, RuleError};
use workload::FieldError;
use workload::edit::Edit;

use crate::View;
use crate::controls::Scope;
use crate::pod::Context;
use crate::words::CAPABILITIES;

const WORDS: Plain<'_> = Plain {
    reason: "must drop all capabilities",
    why: CAPABILITIES,
    fix: "add ALL to capabilities.drop",
};

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    view.restricted(Scope::LinuxContainers, findings, capabilities_kept)
}

fn capabilities_kept(context: &Context<'_>) -> Result<Vec<Finding>, FieldError> {
    let drop = context.node.dig("capabilities.drop")?;
    if drop.strings()?.contains(&"ALL") {
        return Ok(Vec::new());
    }
    let edits = if context.is_privileged()? {
        Vec::new()
    } else {
        vec![Edit::append(drop.path(), "ALL")]
    };
    Ok(vec![context.finding(&drop, WORDS).fix(edits)])
}
