//! One file for each finding, with its page beside it.

mod bare_member;
mod changing_address;
mod default_identity;
mod hidden_members;
mod incomplete_list;
mod leaves_on_stop;
mod no_grace_period;
mod no_leader_election;
mod no_peer_discovery;
mod no_spare_member;
mod own_cluster;
mod recovery_left_on;
mod service_selects_nothing;
mod service_with_address;
mod shared_address;
mod shared_identity;
mod surplus_in_list;
mod two_members;
mod wrong_identity;
mod wrong_service;

use policy::Rule;

use crate::Membership;

/// The rules, in the order in which users see their findings: file, code, level, and the disruptions that cause a failure.
pub(crate) const ALL: &[Rule<Membership>] = policy::rules! {
    hidden_members: "hidden-members", Error, [FullRestart];
    incomplete_list: "incomplete-list", Error, [Always];
    shared_identity: "shared-identity", Error, [Always];
    wrong_identity: "wrong-identity", Error, [Always];
    wrong_service: "wrong-service", Error, [Always];
    service_selects_nothing: "service-selects-nothing", Error, [Always];
    shared_address: "shared-address", Error, [Always];
    own_cluster: "own-cluster", Error, [Always];
    recovery_left_on: "recovery-left-on", Error, [PodReplaced];
    leaves_on_stop: "leaves-on-stop", Warning, [PodReplaced];
    changing_address: "changing-address", Warning, [PodReplaced];
    no_spare_member: "no-spare-member", Warning, [NodeFails, Drain, Update];
    no_grace_period: "no-grace-period", Error, [PodReplaced];
    two_members: "two-members", Error, [NodeFails, PodReplaced];
    bare_member: "bare-member", Error, [NodeFails, PodReplaced];
    no_leader_election: "no-leader-election", Error, [Always];
    no_peer_discovery: "no-peer-discovery", Warning, [NodeFails, PodReplaced];
    default_identity: "default-identity", Warning, [NodeFails, PodReplaced];
    surplus_in_list: "surplus-in-list", Warning, [PodReplaced];
    service_with_address: "service-with-address", Warning, [Always];
};
