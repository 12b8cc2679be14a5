//! The budgets let drains evict all pods at once, of a system whose members do not vote.

use policy::{Findings, RuleError};

use crate::excess::{Cause, Excess};
use crate::view::View;

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    Excess::report(view, findings, |excess, remedy| {
        (excess.cause == Cause::Limits && !excess.members().votes).then(|| excess.too_many(remedy))
    });
    Ok(())
}
