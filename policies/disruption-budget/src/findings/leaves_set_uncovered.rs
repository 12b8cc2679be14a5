//! The request deletes a budget, or changes its selector, and a `StatefulSet` then has no budget that protects it.

use policy::scope::is_being_deleted;
use policy::settings::Action;
use policy::{Finding, Findings, Level, Problem, RuleError, Words};
use serde::Serialize;
use workload::Path;
use workload::selector::Selector;

use crate::advice::Members;
use crate::budget::Budget;
use crate::view::{Protected, View};

#[derive(Serialize)]
struct LostBudget {
    set: String,
    evicted: i64,
    ensemble: Members,
}

impl Words for LostBudget {
    fn reason(&self) -> String {
        let evicted = self.ensemble.share(self.evicted);
        format!(
            "StatefulSet {} loses this PodDisruptionBudget, so drains can evict {evicted} at once",
            self.set
        )
    }

    fn why(&self) -> String {
        self.ensemble.why()
    }

    fn fix(&self) -> String {
        "first create the PDB that replaces this one, or delete the StatefulSet".to_owned()
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    let Some(budget) = &view.budget else {
        return Ok(());
    };
    let nothing = Selector::nothing();
    let changed;
    let (before, after) = match &view.review.old {
        _ if view.review.is_delete() => (budget, &nothing),
        Some(old) => {
            changed = Budget::read(old)?;
            (&changed, &budget.selector)
        }
        None => return Ok(()),
    };
    for set in view.index.selected_by_more(&before.selector, after) {
        let protected = view.protected(set);
        findings.extend(protected.and_then(|protected| lost_budget(&protected, &before.name)));
    }
    Ok(())
}

fn lost_budget(protected: &Protected<'_>, budget: &str) -> Option<Finding> {
    let (view, uncovered, members) = (
        protected.view,
        protected.ensemble.uncovered,
        &protected.members,
    );
    let is_unprotected = uncovered > 0 && protected.evictions() > members.tolerated;
    if !is_unprotected || members.tolerated == 0 || view.index.may_have_budget(protected.set) {
        return None;
    }
    let set = protected.set.members.name.clone();
    // Helm deletes the budget right after the StatefulSet, and lists lag behind. A single object is read from the API server.
    if view.settings.on_delete == Action::Deny
        && let Ok(now) = view.review.namespace.get("apps/v1", "StatefulSet", &set)
        && now.is_none_or(|set| is_being_deleted(&set))
    {
        return None;
    }
    let evicted = protected.evictions().min(protected.ensemble.members);
    let words = LostBudget {
        set: set.clone(),
        evicted,
        ensemble: members.clone(),
    };
    let finding = Finding::error(
        Path::fields("metadata.name"),
        Problem::Invalid(budget.into()),
        words,
    );
    Some(protected.weigh(
        finding.about(set).measure(uncovered),
        Level::error_if(view.settings.on_delete == Action::Deny),
    ))
}
