//! The budgets select only some members, and nothing protects the others.

use policy::{Findings, RuleError, Words};
use serde::Serialize;

use crate::advice::{Members, Remedy};
use crate::excess::{Cause, Excess};
use crate::view::View;

#[derive(Serialize)]
struct UncoveredMembers {
    selected: i64,
    evicted: i64,
    ensemble: Members,
    remedy: Remedy,
}

impl Words for UncoveredMembers {
    fn reason(&self) -> String {
        let selected = self.ensemble.share(self.selected);
        format!(
            "the PodDisruptionBudget selects only {selected}, so drains can evict {} at once",
            self.evicted
        )
    }

    fn why(&self) -> String {
        self.ensemble.why()
    }

    fn fix(&self) -> String {
        self.remedy.text()
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    Excess::report(view, findings, |excess, remedy| {
        let (selected, evicted, ensemble) = (
            excess.selected(),
            excess.evicted(),
            excess.members().clone(),
        );
        (excess.cause == Cause::Uncovered).then_some(UncoveredMembers {
            selected,
            evicted,
            ensemble,
            remedy,
        })
    });
    Ok(())
}
