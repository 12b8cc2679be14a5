//! One file for each finding, with its page beside it.

mod above_max;
mod above_pod;
mod below_min;
pub(crate) mod cache_without_room;
mod empty_pod_resources;
pub(crate) mod heap_without_room;
mod limit_below_min;
mod missing_limit;
mod missing_request;
mod not_guaranteed;
mod request_above_limit;
mod request_above_max;
mod wide_ratio;

use policy::Rule;

use crate::ResourceLimits;

/// The rules, in the order in which users see their findings.
pub(crate) const ALL: &[Rule<ResourceLimits>] = &[
    missing_request::RULE,
    missing_limit::RULE,
    heap_without_room::RULE,
    cache_without_room::RULE,
    request_above_limit::RULE,
    below_min::RULE,
    above_max::RULE,
    request_above_max::RULE,
    limit_below_min::RULE,
    wide_ratio::RULE,
    not_guaranteed::RULE,
    above_pod::RULE,
    empty_pod_resources::RULE,
];
