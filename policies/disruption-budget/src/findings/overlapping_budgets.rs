//! Two budgets select the same pod.

use policy::{Finding, Findings, Level, RuleError, Words};
use serde::Serialize;

use crate::index::Covering;
use crate::view::{Protected, View};

#[derive(Serialize)]
struct Overlapping {
    workload: String,
    other: String,
}

impl Words for Overlapping {
    fn reason(&self) -> String {
        format!(
            "this PodDisruptionBudget selects pods of {} that PodDisruptionBudget {} selects, too",
            self.workload, self.other
        )
    }

    fn why(&self) -> String {
        "Kubernetes does not evict a pod with two PDBs, so drains never end".to_owned()
    }

    fn fix(&self) -> String {
        "delete one of the two PDBs".to_owned()
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    for protected in view
        .ensembles()
        .iter()
        .filter(|protected| protected.budgets().next().is_some())
    {
        findings.extend(of_ensemble(protected));
    }
    if let Some((budget, coverage)) = view
        .others()
        .filter(|(_, coverage)| !coverage.is_left_alone())
        && coverage.pods > 0
        && let Some((other, pods)) = view.index.overlap(&budget.name)
    {
        let words = Overlapping {
            workload: pods.spoken(),
            other: other.to_owned(),
        };
        let (first, second) = if *other < *budget.name {
            (other, &*budget.name)
        } else {
            (&*budget.name, other)
        };
        let finding = view.error_in(budget, &budget.selector_place, words, Vec::new());
        findings.push(
            finding
                .about(format!("{first}+{second}"))
                .conflicts_with(other)
                .level(view.error_if_new()),
        );
    }
    Ok(())
}

fn of_ensemble(protected: &Protected<'_>) -> Option<Finding> {
    let view = protected.view;
    let (first, second) = protected.ensemble.overlap.as_ref()?;
    // If one of the two is judged, the finding is about that one.
    let (budget, other) = if view.judges(first) {
        (first, second)
    } else {
        (second, first)
    };
    let mut budgets = protected.ensemble.budgets.iter();
    let evictions = budgets
        .find(|covering| covering.budget.name == budget.name)
        .map_or(0, Covering::evictions);
    // To replace a budget, a user has to create the new one before deleting the old one.
    let replaces = view.judges(budget)
        && view.review.is_create()
        && (1..=protected.members.tolerated).contains(&evictions);
    let workload = format!("StatefulSet {}", protected.set.members.name);
    let words = Overlapping {
        workload,
        other: other.name.clone(),
    };
    let finding = view.error_in(budget, &budget.selector_place, words, Vec::new());
    let finding = finding
        .about(format!("{}+{}", first.name, second.name))
        .conflicts_with(&other.name);
    Some(if replaces {
        finding.level(Level::Warning)
    } else {
        finding
    })
}
