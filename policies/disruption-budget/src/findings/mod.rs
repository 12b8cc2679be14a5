//! One file for each finding, with its page beside it.

mod blocks_drains;
mod budget_selects_nothing;
mod evicts_unready_members;
mod forgets_emptied_sets;
mod has_no_effect;
mod holds_nothing_back;
mod leaves_set_uncovered;
mod may_lose_quorum;
mod missing_budget;
mod only_primary_is_ready;
mod overlapping_budgets;
mod uncovered_members;
mod undecided_selector;
mod update_loses_quorum;

use policy::Rule;

use crate::{DisruptionBudget, codes};

/// The rules, in the order in which users see their findings: file, code, level, and the disruptions that cause a failure.
pub(crate) const ALL: &[Rule<DisruptionBudget>] = policy::rules! {
    missing_budget: codes::MISSING_BUDGET, Setting("missing"), [Drain];
    budget_selects_nothing: codes::BUDGET_SELECTS_NOTHING, Setting("missing"), [Drain];
    blocks_drains: codes::BLOCKS_DRAINS, Error, [Drain];
    only_primary_is_ready: "only-primary-is-ready", Error, [Drain];
    may_lose_quorum: codes::MAY_LOSE_QUORUM, Error, [Drain];
    uncovered_members: codes::UNCOVERED_MEMBERS, Error, [Drain];
    overlapping_budgets: codes::OVERLAPPING_BUDGETS, Error, [Drain];
    update_loses_quorum: codes::UPDATE_LOSES_QUORUM, Error, [Update];
    leaves_set_uncovered: "leaves-set-uncovered", Setting("onDelete"), [Drain];
    evicts_unready_members: "evicts-unready-members", Warning, [Drain];
    forgets_emptied_sets: "forgets-emptied-sets", Warning, [Drain];
    undecided_selector: "undecided-selector", Warning, [Drain];
    holds_nothing_back: codes::HOLDS_NOTHING_BACK, Warning, [Drain];
    has_no_effect: "has-no-effect", Warning, [];
};
