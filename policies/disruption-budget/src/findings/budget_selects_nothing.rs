//! The budget selects no pods.

use policy::{Finding, Findings, Level, Problem, RuleError, Words};
use serde::Serialize;
use serde_json::Value;
use workload::Path;
use workload::edit::Edit;

use crate::advice::{ALL_SETS, RightLimit};
use crate::budget::Budget;
use crate::findings::blocks_drains;
use crate::view::{Protected, View};

#[derive(Serialize)]
#[serde(untagged)]
enum SelectsNothing {
    /// The budget was probably meant for the workload. `selector` is the right one, if one workload has all of the pods. `limit` is the
    /// right one, if the budget has a wrong one.
    Missed {
        workload: String,
        selector: Option<Value>,
        limit: Option<RightLimit>,
    },
    /// The budget has no selector.
    NoSelector,
}

impl Words for SelectsNothing {
    fn reason(&self) -> String {
        match self {
            Self::Missed { workload, .. } => {
                format!("the PodDisruptionBudget selects none of the pods of {workload}")
            }
            Self::NoSelector => {
                "without a selector, the PodDisruptionBudget selects no pods".to_owned()
            }
        }
    }

    fn why(&self) -> String {
        match self {
            Self::Missed { .. } => "drains can evict all of these pods at once".to_owned(),
            Self::NoSelector => "the PDB protects no pod during a drain".to_owned(),
        }
    }

    fn fix(&self) -> String {
        match self {
            Self::Missed {
                selector, limit, ..
            } => format!(
                "set spec.selector to {}{}",
                selector
                    .as_ref()
                    .map_or_else(|| ALL_SETS.to_owned(), Value::to_string),
                limit
                    .map(|limit| format!(", and use {limit}"))
                    .unwrap_or_default()
            ),
            Self::NoSelector => {
                "set spec.selector to the selector of the workload that the PDB is meant for"
                    .to_owned()
            }
        }
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    let mut is_meant = false;
    for protected in view
        .ensembles()
        .iter()
        .filter(|protected| protected.lacks_budget())
    {
        if let Some(budget) = view.index.miss(&protected.set.members.name) {
            is_meant = true;
            let finding = missed_set(protected, budget).step(view.relabels());
            findings.push(protected.weigh(finding, view.missing()));
        }
    }
    if let Some(budget) = view
        .budget
        .as_ref()
        .filter(|it| !is_meant && !view.review.is_delete() && it.selector.is_nothing())
    {
        let place = Path::fields("spec.selector");
        findings.push(
            Finding::warning(place, Problem::Required, SelectsNothing::NoSelector)
                .about(&*budget.name),
        );
    }
    if let Some((budget, coverage)) = view.others()
        && coverage.pods == 0
        && blocks_drains::reported(&view.review.object)?.is_none()
    {
        match view.index.missed_other(&budget.name) {
            Some(meant) => {
                let selector = meant.selector.clone();
                let edits = vec![Edit::set(budget.selector_place.0, selector.clone())];
                let words = SelectsNothing::Missed {
                    workload: meant.spoken(),
                    selector: Some(selector),
                    limit: None,
                };
                findings.push(
                    view.error_in(budget, &budget.selector_place, words, edits)
                        .level(Level::Warning),
                );
            }
            None => view
                .review
                .not_judged("selects no pod of the workloads here"),
        }
    }
    Ok(())
}

/// Returns that `budget` was meant for the `StatefulSet`, but selects none of its pods.
fn missed_set(protected: &Protected<'_>, budget: &Budget) -> Finding {
    let (set, members) = (protected.set, protected.members.members);
    let is_sound =
        (1..=protected.members.tolerated).contains(&budget.limit.evictions(members, members));
    let limit = (!is_sound).then(|| protected.right_limit(members));
    let selector = (protected.ensemble.sets.len() == 1).then(|| set.selector.clone());
    let mut edits = Vec::new();
    if selector.is_some() {
        edits.push(protected.set_selector(budget));
        edits.extend(limit.into_iter().flat_map(RightLimit::edits));
    }
    let name = &set.members.name;
    let words = SelectsNothing::Missed {
        workload: format!("StatefulSet {name}"),
        selector,
        limit,
    };
    let finding = protected
        .view
        .error_in(budget, &budget.selector_place, words, edits);
    finding.about(format!("{}/{name}", budget.name))
}
