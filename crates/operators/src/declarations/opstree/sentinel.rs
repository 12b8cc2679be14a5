//! The `RedisSentinel` of Opstree's operator, read from `internal/k8sutils/redis-sentinel.go`.

use super::{GROUP, OPERATOR, SERVERS, SUMMARY, relabel};
use crate::declarations::prelude::*;

const QUORUM: &str = "spec.redisSentinelConfig.quorum";

#[rustfmt::skip]
pub(crate) const SENTINEL: Declaration = Declaration {
    operator: OPERATOR,
    group: GROUP,
    kind: "RedisSentinel",
    summary: Summary { storage: "not needed", ..SUMMARY },
    parts: &[SENTINELS],
};

#[rustfmt::skip]
pub(super) const SENTINELS: Part = Part {
    name: "{name}-{part}",
    label: |_| Ok("sentinel".into()),
    runs: ("redis-sentinel", &[]),
    selector: &[("app", "{name}-{part}"), ("redis_setup_type", "sentinel"), ("role", "sentinel")],
    storage: &[(
        ALWAYS,
        Storage::NotNeeded("a new sentinel gets its configuration from the operator"),
    )],
    rules: &[],
    unread: &[("spec.readinessProbe.exec", &[Readiness])],
    finish: need_quorum,
    also_reads: &[QUORUM],
    ..SERVERS
};

/// States that a failover needs the number of sentinels in [`QUORUM`], if that is more than their majority.
fn need_quorum(place: &Place<'_>, set: Created) -> Result<Created, FieldError> {
    let (set, field) = (relabel(place, set)?, place.dig(QUORUM)?);
    let quorum = field
        .string()?
        .and_then(|text| text.parse::<i32>().ok())
        .map_or(2, i64::from);
    let majority = policy::quorum::majority(place.members);
    if quorum <= majority {
        return Ok(set);
    }
    let reason = format!("a failover needs {quorum} sentinels");
    let fix = format!("set {} to {majority}", field.path());
    Ok(set.tolerates((place.members - quorum).max(0), reason, fix, field.path()))
}
