//! The budget selects only pods of `DaemonSets` and static pods, which `kubectl drain` does not evict.

use policy::{Findings, Level, RuleError, Words};
use serde::Serialize;

use crate::view::View;

#[derive(Serialize)]
struct LeftAlone {
    /// The first `DaemonSet`; `None` if all pods are static.
    #[serde(skip_serializing_if = "Option::is_none")]
    owner: Option<String>,
}

impl Words for LeftAlone {
    fn reason(&self) -> String {
        match &self.owner {
            Some(owner) => {
                format!(
                    "the PodDisruptionBudget selects only pods of {owner}, and drains do not evict the pods of DaemonSets"
                )
            }
            None => {
                "the PodDisruptionBudget selects only static pods, and drains do not evict these"
                    .to_owned()
            }
        }
    }

    fn why(&self) -> String {
        "the PDB protects nothing".to_owned()
    }

    fn fix(&self) -> String {
        "delete the PDB".to_owned()
    }
}

pub(super) fn check(view: &View<'_>, findings: &mut Findings<'_>) -> Result<(), RuleError> {
    if let Some((budget, coverage)) = view
        .others()
        .filter(|(_, coverage)| coverage.is_left_alone())
    {
        let words = LeftAlone {
            owner: coverage
                .others
                .iter()
                .find(|it| !it.is_static_pod())
                .map(|it| it.spoken()),
        };
        findings.push(
            view.error_in(budget, &budget.selector_place, words, Vec::new())
                .level(Level::Warning),
        );
    }
    Ok(())
}
