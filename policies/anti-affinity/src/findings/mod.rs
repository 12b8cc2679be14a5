//! One file for each finding, with its page beside it.

mod no_anti_affinity;
mod node_name;
mod only_preferred;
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
mod zone_majority;
mod zone_pinned;

use policy::Rule;

use crate::{AntiAffinity, codes};

/// The rules, in the order in which users see their findings: file, code, level, and the disruptions that cause a failure.
pub(crate) const ALL: &[Rule<AntiAffinity>] = policy::rules! {
    no_anti_affinity: codes::NO_ANTI_AFFINITY, Error, [NodeFails];
    only_preferred: codes::ONLY_PREFERRED, Error, [NodeFails];
    term_selects_nothing: "term-selects-nothing", Error, [NodeFails];
    spread_selects_nothing: "spread-selects-nothing", Error, [NodeFails];
    term_selects_some: "term-selects-some", Error, [NodeFails];
    spread_selects_some: "spread-selects-some", Error, [NodeFails];
    term_unproven: "term-unproven", Error, [NodeFails];
    spread_unproven: "spread-unproven", Error, [NodeFails];
    per_member_key: "per-member-key", Error, [NodeFails];
    spread_counts_others: "spread-counts-others", Error, [NodeFails];
    spread_may_share: "spread-may-share", Error, [NodeFails];
    node_name: "node-name", Error, [NodeFails, Drain];
    pending_members: "pending-members", Error, [Drain, Update];
    zone_majority: codes::ZONE_MAJORITY, Setting("zones"), [ZoneFails];
    zone_pinned: codes::ZONE_PINNED, Setting("zones"), [ZoneFails];
    per_revision_key: "per-revision-key", Warning, [NodeFails, ZoneFails];
    update_unseen: "update-unseen", Warning, [NodeFails, ZoneFails];
    unknown_domain: "unknown-domain", Warning, [NodeFails];
    own_scheduler: "own-scheduler", Warning, [NodeFails];
};
