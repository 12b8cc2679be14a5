//! One file for each finding, with its page beside it.

pub(crate) mod blocks_drains;
pub(crate) mod budget_selects_nothing;
mod evicts_unready_members;
mod forgets_emptied_sets;
mod has_no_effect;
pub(crate) mod holds_nothing_back;
mod leaves_set_uncovered;
pub(crate) mod may_lose_quorum;
pub(crate) mod missing_budget;
mod only_primary_is_ready;
pub(crate) mod overlapping_budgets;
pub(crate) mod uncovered_members;
mod undecided_selector;
pub(crate) mod update_loses_quorum;

use policy::Rule;

use crate::DisruptionBudget;

/// The rules, in the order in which users see their findings.
pub(crate) const ALL: &[Rule<DisruptionBudget>] = &[
    missing_budget::RULE,
    budget_selects_nothing::RULE,
    blocks_drains::RULE,
    only_primary_is_ready::RULE,
    may_lose_quorum::RULE,
    uncovered_members::RULE,
    overlapping_budgets::RULE,
    update_loses_quorum::RULE,
    leaves_set_uncovered::RULE,
    evicts_unready_members::RULE,
    forgets_emptied_sets::RULE,
    undecided_selector::RULE,
    holds_nothing_back::RULE,
    has_no_effect::RULE,
];
