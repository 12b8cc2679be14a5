//! The budgets allow more members to be evicted at once than a quorum tolerates.

use policy::{Findings, RuleError};

use crate::excess::{Cause, Excess};
use crate::view::View;

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    Excess::report(view, findings, |excess, remedy| {
        (excess.cause == Cause::Limits && excess.members().votes).then(|| excess.too_many(remedy))
    });
    Ok(())
}
