//! The budget selects members by a label that pods get only in the cluster.

use policy::{Findings, Level, RuleError, Words};
use serde::Serialize;

use crate::advice::Remedy;
use crate::view::View;

#[derive(Serialize)]
struct UndecidedSelector {
    label: String,
    remedy: Remedy,
}

impl Words for UndecidedSelector {
    fn reason(&self) -> String {
        format!(
            "the PodDisruptionBudget selects pods by the label {}, which pods get only in the cluster",
            self.label
        )
    }

    fn why(&self) -> String {
        "the label can change with every new pod, and the PDB then does not select that pod"
            .to_owned()
    }

    fn fix(&self) -> String {
        format!(
            "select the pods by labels of their template, and {}",
            self.remedy.text()
        )
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    for protected in &view.ensembles() {
        for covering in protected
            .budgets()
            .filter(|covering| covering.undecided > 0)
        {
            let budget = &covering.budget;
            let mut labels = budget
                .selector
                .requirements()
                .iter()
                .map(|requirement| requirement.key.as_str());
            let is_in_template = |label: &str| protected.set.members.labels.value(label).is_some();
            let label = labels
                .find(|label| !is_in_template(label))
                .unwrap_or_default()
                .to_owned();
            let (remedy, edits) = protected.one_budget(covering);
            let words = UndecidedSelector { label, remedy };
            findings.push(
                view.error_in(budget, &budget.selector_place, words, edits)
                    .level(Level::Warning),
            );
        }
    }
    Ok(())
}
