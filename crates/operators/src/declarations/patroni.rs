//! Patroni, which several operators of PostgreSQL use. Its members do not vote: the lock of the primary is in the Kubernetes API.

use workload::Node;

use super::prelude::*;

pub(super) const FAILOVER: Cases<Tolerance> = &[(
    ALWAYS,
    Tolerance::Failover("Patroni makes a replica the primary"),
)];

/// States how many of `total` members may be missing, if the `settings` of Patroni make each commit wait for replicas.
pub(super) fn wait_for_replicas(
    set: Created,
    settings: &Node<'_>,
    total: i64,
) -> Result<Created, FieldError> {
    let is_on = |field| {
        settings
            .value_at(field)
            .is_some_and(|value| *value != false && *value != "off")
    };
    if !is_on("synchronous_mode") {
        return Ok(set.copies_later("synchronous_mode is off"));
    }
    if !is_on("synchronous_mode_strict") {
        return Ok(set);
    }

    let replicas = settings
        .int32_at("synchronous_node_count")?
        .map_or(1, i64::from)
        .max(1);
    let reason = format!("each commit waits for {replicas} of the replicas");
    let fix = format!("use {} instances or more", replicas + 2);
    let path = settings.get("synchronous_mode_strict")?.path();
    Ok(set.tolerates((total - 1 - replicas).max(0), reason, fix, path))
}
