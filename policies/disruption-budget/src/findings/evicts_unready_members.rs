//! The budget does not protect members that are not ready.

use policy::{Findings, Level, Plain, Problem, RuleError};
use workload::Path;
use workload::edit::Edit;

use crate::view::View;

const WORDS: Plain<'_> = Plain {
    reason: "drains can evict members that are not ready, even if the PodDisruptionBudget allows no eviction",
    why: "a member that still copies data from the others is not ready, and an eviction makes it start again",
    fix: "set spec.unhealthyPodEvictionPolicy to IfHealthyBudget",
};

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    let path = Path::fields("spec.unhealthyPodEvictionPolicy");
    let place = (path, Problem::Invalid("AlwaysAllow".into()));
    for protected in view
        .ensembles()
        .iter()
        .filter(|it| it.members.votes && it.members.tolerated > 0)
    {
        for covering in protected
            .budgets()
            .filter(|covering| covering.budget.evicts_unready)
        {
            let edits = vec![Edit::set(path, "IfHealthyBudget")];
            findings.push(
                view.error_in(&covering.budget, &place, WORDS, edits)
                    .level(Level::Warning),
            );
        }
    }
    Ok(())
}
