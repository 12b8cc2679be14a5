#![doc = include_str!("../README.md")]

mod advice;
mod autoscaler;
mod budget;
mod excess;
#[cfg(feature = "map")]
mod facts;
mod findings;
mod index;
mod update;
mod view;

use policy::cluster::DISRUPTION_BUDGETS;
use policy::settings::{Action, Kind};
use policy::{
    Declaration, Explanations, Finding, Operation, Policy, Review, Rule, RuleError, Rules, Setting,
    Target, rule,
};
use serde::Deserialize;

use crate::budget::Budget;
use crate::index::Index;
use crate::view::View;

// The module exports `validate`, which is `policy::validate` in crates/policy/src/evaluate.rs. It takes these steps:
// 1. It reads the settings and the request, and accepts the request unless it is one of `TARGETS` and not exempt.
// 2. It calls `judge` below. That reads the object once, in `view`, and runs each rule of `findings`.
// 3. crates/policy/src/level.rs decides which errors only warn. Any other error denies, unless `mutate: true` fixes it.
policy::export!(DisruptionBudget);

policy::settings! {
    /// The settings.
    pub struct DisruptionBudget {
        /// The effect of a missing PodDisruptionBudget. In a cluster, users often create the PDB after the StatefulSet, so the
        /// default is a warning. A dry run always warns.
        #[setting("missing", "Missing PodDisruptionBudget", Kind::Choice(&["warn", "deny"]))]
        missing: Action,
        /// The effect of deleting a PodDisruptionBudget that a running StatefulSet needs. With `deny`, an uninstall that
        /// deletes the PDB first needs a second try.
        #[setting("onDelete", "Deletion of a PodDisruptionBudget", Kind::Choice(&["warn", "deny"]))]
        on_delete: Action,
        /// The treatment of pods without a controller. If a PodDisruptionBudget selects such a pod, it allows one more
        /// eviction. `count` takes them into account, and looks up all pods of the namespace.
        #[setting("unmanagedPods", "Pods without a controller", Kind::Choice(&["ignore", "count"]))]
        unmanaged_pods: UnmanagedPods,
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
enum UnmanagedPods {
    Ignore,
    Count,
}

impl Policy for DisruptionBudget {
    const NAME: &'static str = "disruption-budget";
    const EXPLANATIONS: Explanations = policy::explanations!("disruption-budget");
    const NEW_ERRORS_WARN: bool = true;
    const STRICT_SETTINGS: &'static str = r#"{"missing": "deny", "onDelete": "deny"}"#;
    const CHECKER_SETTINGS: &'static str = r#"{"missing": "deny", "unmanagedPods": "count"}"#;
    const TARGETS: &'static [Target] = &[
        Target::STATEFUL_SETS,
        Target::STATEFUL_SET_SCALES,
        Target {
            group: "policy",
            kind: "PodDisruptionBudget",
            resource: "poddisruptionbudgets",
            subresource: None,
            operations: &[Operation::Create, Operation::Update, Operation::Delete],
        },
        Target::DEPLOYMENTS,
        Target::AUTOSCALERS,
    ];
    const SETTINGS: &'static [Setting] = Self::DECLARED;

    fn declarations() -> Vec<Declaration> {
        rule::declarations::<Self>()
    }

    fn judge(&self, review: &Review<'_>) -> Result<Vec<Finding>, RuleError> {
        rule::judge(self, review)
    }

    #[cfg(feature = "map")]
    fn state_facts(&self, review: &Review<'_>, _: &[Finding]) -> Result<(), RuleError> {
        Ok(self.view(review)?.as_ref().map_or(Ok(()), facts::state)?)
    }
}

impl Rules for DisruptionBudget {
    type View<'a> = View<'a>;

    const RULES: &'static [Rule<Self>] = findings::ALL;

    fn view<'a>(&'a self, review: &'a Review<'a>) -> Result<Option<View<'a>>, RuleError> {
        let is_budget = review.kind() == DISRUPTION_BUDGETS.kind;
        let is_set = review.kind() == "StatefulSet";
        if is_set {
            review.note(review.quorum(&review.object)?.explain());
        }
        // A Deployment or an autoscaler matters only if it comes after a budget. In the checker, the budget has the finding.
        if !is_set
            && !is_budget
            && (review.request.is_offline || review.namespace.list(&DISRUPTION_BUDGETS)?.is_empty())
        {
            return Ok(None);
        }
        let ensembles = review.ensembles()?;
        let index = review.namespace.index(|_| {
            Index::read(
                review,
                &ensembles,
                self.unmanaged_pods == UnmanagedPods::Count,
            )
        })?;
        // The index leaves out objects that it cannot read.
        if is_set {
            review.members()?;
        }
        let budget = is_budget.then(|| Budget::read(&review.object));
        Ok(Some(View {
            settings: self,
            review,
            index,
            name: review.object.text_at("metadata.name")?,
            budget: budget.transpose()?,
        }))
    }
}

/// The codes of findings that other crates treat in a special way.
pub mod codes {
    /// See `findings/missing_budget.md`.
    pub const MISSING_BUDGET: &str = "missing-budget";
    /// See `findings/budget_selects_nothing.md`.
    pub const BUDGET_SELECTS_NOTHING: &str = "budget-selects-nothing";
    /// See `findings/blocks_drains.md`.
    pub const BLOCKS_DRAINS: &str = "blocks-drains";
    /// See `findings/holds_nothing_back.md`.
    pub const HOLDS_NOTHING_BACK: &str = "holds-nothing-back";
    /// See `findings/may_lose_quorum.md`.
    pub const MAY_LOSE_QUORUM: &str = "may-lose-quorum";
    /// See `findings/uncovered_members.md`.
    pub const UNCOVERED_MEMBERS: &str = "uncovered-members";
    /// See `findings/overlapping_budgets.md`.
    pub const OVERLAPPING_BUDGETS: &str = "overlapping-budgets";
    /// See `findings/update_loses_quorum.md`.
    pub const UPDATE_LOSES_QUORUM: &str = "update-loses-quorum";
}

#[cfg(test)]
mod tests {
    #[test]
    fn every_case_is_judged_as_it_says() {
        corpus::check_policy::<super::DisruptionBudget>();
    }
}
