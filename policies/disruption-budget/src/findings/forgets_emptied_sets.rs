//! While a `StatefulSet` has no pods, the budget does not count it, and allows too many evictions.

use policy::{Findings, RuleError};

use crate::excess::{Cause, Excess};
use crate::view::View;

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    Excess::report(view, findings, |excess, remedy| {
        (excess.cause == Cause::EmptiedSets).then(|| excess.too_many(remedy))
    });
    Ok(())
}
