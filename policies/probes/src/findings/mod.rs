//! One file for each finding, with its page beside it.

mod another_host;
mod forbidden_probe;
mod identical_probes;
mod liveness_asks_primary;
mod liveness_asks_quorum;
mod liveness_interrupts_copy;
mod liveness_not_advised;
mod missing_liveness;
mod missing_readiness;
mod missing_startup;
mod out_of_bounds;
pub(crate) mod readiness_cannot_fail;
mod readiness_waits_for_green;
pub(crate) mod ready_while_sealed;
mod refused_command;
mod refused_probe;
mod short_startup;
pub(crate) mod start_deadlock;
mod timeout_above_period;
mod unknown_path;
mod unknown_port;

use policy::Rule;

use crate::Probes;

/// The rules, in the order in which users see their findings.
pub(crate) const ALL: &[Rule<Probes>] = &[
    missing_liveness::RULE,
    missing_readiness::RULE,
    missing_startup::RULE,
    liveness_asks_primary::RULE,
    liveness_asks_quorum::RULE,
    start_deadlock::RULE,
    unknown_port::RULE,
    refused_probe::RULE,
    refused_command::RULE,
    unknown_path::RULE,
    forbidden_probe::RULE,
    out_of_bounds::RULE,
    readiness_waits_for_green::RULE,
    readiness_cannot_fail::RULE,
    ready_while_sealed::RULE,
    liveness_interrupts_copy::RULE,
    liveness_not_advised::RULE,
    identical_probes::RULE,
    short_startup::RULE,
    another_host::RULE,
    timeout_above_period::RULE,
];
