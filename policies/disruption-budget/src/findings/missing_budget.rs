//! No budget selects a member of the ensemble.

use policy::ensemble::ensemble_subject;
use policy::{Finding, Findings, Problem, RuleError, Words};
use serde::Serialize;
use serde_json::json;
use workload::Path;

use crate::advice::{ALL_SETS, Members, RightLimit};
use crate::view::{Protected, View};

#[derive(Serialize)]
struct MissingBudget {
    ensemble: Members,
    sets: usize,
    limit: RightLimit,
}

impl Words for MissingBudget {
    fn reason(&self) -> String {
        let of_all = if self.sets == 1 {
            ""
        } else {
            " of the ensemble"
        };
        let pods = self.ensemble.members;
        format!(
            "no PodDisruptionBudget selects the {pods} pods{of_all}, so drains can evict all of them at once"
        )
    }

    fn why(&self) -> String {
        self.ensemble.why()
    }

    fn fix(&self) -> String {
        let selector = if self.sets == 1 {
            "the selector of the StatefulSet"
        } else {
            ALL_SETS
        };
        format!(
            "create one PodDisruptionBudget with {} and {selector}",
            self.limit
        )
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    for protected in view
        .ensembles()
        .iter()
        .filter(|protected| protected.lacks_budget())
    {
        // Otherwise, the budget that selects nothing is the finding.
        if view.index.miss(&protected.set.members.name).is_none() {
            let finding = missing_budget(protected).step(view.relabels());
            findings.push(protected.weigh(finding, view.missing()));
        }
    }
    Ok(())
}

fn missing_budget(protected: &Protected<'_>) -> Finding {
    let (view, name) = (protected.view, &protected.set.members.name);
    let (sets, limit) = (
        protected.ensemble.sets.len(),
        protected.right_limit(protected.ensemble.members),
    );
    let words = MissingBudget {
        ensemble: protected.members.clone(),
        sets,
        limit,
    };
    let finding = Finding::error(
        Path::fields("metadata.name"),
        Problem::Invalid(name.as_str().into()),
        words,
    );
    if sets > 1 {
        return finding.about(ensemble_subject(&protected.set.ensemble));
    }
    finding.create(json!({
        "apiVersion": "policy/v1",
        "kind": "PodDisruptionBudget",
        "metadata": { "name": view.index.free_name(name), "namespace": view.review.namespace.name() },
        "spec": { limit.field: limit.pods, "selector": protected.set.selector },
    }))
}
