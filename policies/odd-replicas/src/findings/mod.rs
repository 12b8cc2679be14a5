//! One file for each finding, with its page beside it.

mod autoscaled_members;
mod big_step_down;
mod declared_not_voting;
mod even_members;
mod no_members;
mod too_few_members;
mod too_many_members;
mod wrong_majority;

use policy::Rule;

use crate::{OddReplicas, codes};

/// The rules, in the order in which users see their findings: file, code, level, and the disruptions that cause a failure.
pub(crate) const ALL: &[Rule<OddReplicas>] = policy::rules! {
    even_members: codes::EVEN_MEMBERS, Error, [NodeFails, PodReplaced];
    too_few_members: codes::TOO_FEW_MEMBERS, Error, [NodeFails, PodReplaced];
    too_many_members: "too-many-members", Error, [];
    big_step_down: "big-step-down", Error, [Always];
    no_members: "no-members", Error, [Always];
    autoscaled_members: "autoscaled-members", Error, [Always];
    wrong_majority: "wrong-majority", Error, [NodeFails, ZoneFails, PodReplaced];
    declared_not_voting: "declared-not-voting", Warning, [];
};
