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
mod readiness_cannot_fail;
mod readiness_waits_for_green;
pub(crate) mod ready_while_sealed;
mod refused_command;
mod refused_probe;
mod short_startup;
mod start_deadlock;
mod timeout_above_period;
mod unknown_path;
mod unknown_port;

use policy::Rule;

use crate::{Probes, codes};

/// The rules, in the order in which users see their findings: file, code, level, and the disruptions that cause a failure.
pub(crate) const ALL: &[Rule<Probes>] = policy::rules! {
    missing_liveness: "missing-liveness", Setting("liveness"), [];
    missing_readiness: "missing-readiness", Setting("readiness"), [Drain, Update];
    missing_startup: "missing-startup", Setting("startup"), [PodReplaced];
    liveness_asks_primary: "liveness-asks-primary", Error, [Always];
    liveness_asks_quorum: "liveness-asks-quorum", Error, [ZoneFails, FullRestart];
    start_deadlock: codes::START_DEADLOCK, Error, [FullRestart];
    unknown_port: "unknown-port", Error, [Always];
    refused_probe: "refused-probe", Error, [Always];
    refused_command: "refused-command", Error, [Always];
    unknown_path: "unknown-path", Error, [Always];
    forbidden_probe: "forbidden-probe", Error, [];
    out_of_bounds: "out-of-bounds", Error, [];
    readiness_waits_for_green: "readiness-waits-for-green", Warning, [NodeFails, PodReplaced];
    readiness_cannot_fail: codes::READINESS_CANNOT_FAIL, Warning, [Drain, Update];
    ready_while_sealed: codes::READY_WHILE_SEALED, Warning, [Drain, Update];
    liveness_interrupts_copy: "liveness-interrupts-copy", Warning, [PodReplaced];
    liveness_not_advised: "liveness-not-advised", Warning, [];
    identical_probes: "identical-probes", Warning, [];
    short_startup: "short-startup", Warning, [PodReplaced];
    another_host: "another-host", Warning, [NodeFails];
    timeout_above_period: "timeout-above-period", Setting("timeoutAbovePeriod"), [];
};
