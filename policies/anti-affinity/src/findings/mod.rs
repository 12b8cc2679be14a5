//! One file for each finding, with its page beside it.

pub(crate) mod no_anti_affinity;
mod node_name;
pub(crate) mod only_preferred;
mod own_scheduler;
mod pending_members;
mod per_member_key;
mod per_revision_key;
mod spread_counts_others;
mod spread_may_share;
mod spread_selects_nothing;
mod spread_selects_some;
mod spread_unproven;
mod term_selects_nothing;
mod term_selects_some;
mod term_unproven;
mod unknown_domain;
mod update_unseen;
pub(crate) mod zone_majority;
pub(crate) mod zone_pinned;

use policy::Rule;

use crate::AntiAffinity;

/// The rules, in the order in which users see their findings.
pub(crate) const ALL: &[Rule<AntiAffinity>] = &[
    no_anti_affinity::RULE,
    only_preferred::RULE,
    term_selects_nothing::RULE,
    spread_selects_nothing::RULE,
    term_selects_some::RULE,
    spread_selects_some::RULE,
    term_unproven::RULE,
    spread_unproven::RULE,
    per_member_key::RULE,
    spread_counts_others::RULE,
    spread_may_share::RULE,
    node_name::RULE,
    pending_members::RULE,
    zone_majority::RULE,
    zone_pinned::RULE,
    per_revision_key::RULE,
    update_unseen::RULE,
    unknown_domain::RULE,
    own_scheduler::RULE,
];
