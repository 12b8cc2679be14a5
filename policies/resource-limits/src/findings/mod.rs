//! One file for each finding, with its page beside it.

mod above_max;
mod above_pod;
mod below_min;
mod cache_without_room;
mod empty_pod_resources;
mod heap_without_room;
mod limit_below_min;
mod missing_limit;
mod missing_request;
mod not_guaranteed;
mod request_above_limit;
mod request_above_max;
mod wide_ratio;

use policy::Rule;

use crate::{ResourceLimits, codes};

/// The rules, in the order in which users see their findings: file, code, level, and the disruptions that cause a failure.
pub(crate) const ALL: &[Rule<ResourceLimits>] = policy::rules! {
    missing_request: "missing-request", Error, [];
    missing_limit: "missing-limit", Error, [];
    heap_without_room: codes::HEAP_WITHOUT_ROOM, Error, [Always];
    cache_without_room: codes::CACHE_WITHOUT_ROOM, Error, [Always];
    request_above_limit: "request-above-limit", Error, [Always];
    below_min: "below-min", Error, [Always];
    above_max: "above-max", Error, [];
    request_above_max: "request-above-max", Error, [];
    limit_below_min: "limit-below-min", Error, [];
    wide_ratio: "wide-ratio", Setting("maxLimitRequestRatio"), [];
    not_guaranteed: "not-guaranteed", Error, [];
    above_pod: "above-pod", Error, [Always];
    empty_pod_resources: "empty-pod-resources", Error, [];
};
